import { expect, it } from "vitest";
import { breakItId } from "./break-it";
import { passesOf } from "./testing";
import { isStepDone, type TrackStep } from "./track";

const step = (kind: TrackStep["kind"], id: string, more = {}) => ({
  kind,
  id,
  title: id,
  href: "",
  minutes: 5,
  ...more,
});
const steps = [
  step("lesson", "loop"),
  step("lab", "queue", { stages: [{ id: "one", number: 1 }] }),
  step("lesson", "etcd"),
  step("mission", "drain"),
] as const;
const progress = (done: Parameters<typeof passesOf>[0]) => ({
  lessons: [],
  evidence: passesOf(done),
});

it("counts a part of a lab as done when its stages are, or the whole lab is", () => {
  expect(isStepDone(steps[1], progress({ stages: ["queue/two"] }))).toBe(false);
  expect(isStepDone(steps[1], progress({ stages: ["queue/one"] }))).toBe(true);
  expect(isStepDone(steps[1], progress({ verified: ["queue"] }))).toBe(true);
});

it("counts a whole lab as done when all of its stages are, on any device", () => {
  const whole = step("lab", "queue", { allStages: [{ id: "one" }, { id: "two" }] });
  expect(isStepDone(whole, progress({ stages: ["queue/one"] }))).toBe(false);
  expect(isStepDone(whole, progress({ stages: ["queue/one"], verified: ["queue/two"] }))).toBe(
    true,
  );
});

const exercise = step("break-it", "queue");

it("counts an exercise as done when any of its bugs is exposed, but not when its lab is passed", () => {
  expect(isStepDone(exercise, progress({ stages: [breakItId("queue", 2)] }))).toBe(true);
  expect(isStepDone(exercise, progress({ verified: [breakItId("queue")] }))).toBe(true);
  expect(isStepDone(exercise, progress({ verified: ["queue", breakItId("other")] }))).toBe(false);
});
