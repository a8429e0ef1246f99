import { expect, it } from "vitest";
import { isStepDone, nextInTrack, type TrackProgress, type TrackStep } from "./track";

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
const progress = (done: Partial<TrackProgress>) => ({
  lessons: [],
  passed: [],
  verified: [],
  stages: [],
  ...done,
});
const next = (done: Partial<TrackProgress>) => nextInTrack(steps, progress(done))?.id;

it("counts a part of a lab as done when its stages are, or the whole lab is", () => {
  expect(isStepDone(steps[1], progress({ stages: ["queue/two"] }))).toBe(false);
  expect(isStepDone(steps[1], progress({ stages: ["queue/one"] }))).toBe(true);
  expect(isStepDone(steps[1], progress({ verified: ["queue"] }))).toBe(true);
});

it("offers the first step that is not done, even if a later one is", () => {
  expect(next({})).toBe("loop");
  expect(next({ lessons: ["loop"], stages: ["cluster/drain"] })).toBe("queue");
});

it("comes back last to a lesson whose lab was started without marking it as read", () => {
  expect(next({ stages: ["queue/one"] })).toBe("etcd");
  const rest = { stages: ["queue/one"], verified: ["cluster-drain"] };
  expect(next({ ...rest, lessons: ["etcd"] })).toBe("loop");
  expect(next({ ...rest, lessons: ["etcd", "loop"] })).toBeUndefined();
});
