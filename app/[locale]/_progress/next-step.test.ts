import { expect, it } from "vitest";
import { type Done, nextStep } from "./next-step";

const lab = (id: string) => ({ id, stages: [{ id: "one" }, { id: "two" }] });
const course = [
  { id: "loop", labs: [lab("loop-lab")] },
  { id: "etcd", labs: [lab("store")] },
  { id: "history", labs: [] },
];

function step(done: Partial<Done>): string {
  const none = { lessons: [], passed: [], verified: [], stages: [], lab: "" };
  const next = nextStep(course, { ...none, ...done });
  if (!next) return "all done";
  const { isStart, ...where } = next;
  return [...(isStart ? ["start:"] : []), ...Object.values(where)].join(" ");
}

it("starts with the first lesson, goes on in its lab, and comes back to the text", () => {
  expect(step({})).toBe("start: lesson loop");
  expect(step({ lab: "loop-lab" })).toBe("stage loop loop-lab one");
  expect(step({ passed: ["loop-lab"], lab: "loop-lab" })).toBe("lesson loop");
});

it("goes on with the lab that was worked at last, wherever it is", () => {
  expect(step({ lab: "store" })).toBe("stage etcd store one");
  expect(step({ lab: "store", stages: ["store/one"] })).toBe("stage etcd store two");
});

it("leads from a lesson to its lab, and from a pass to the next lesson", () => {
  expect(step({ lessons: ["loop"] })).toBe("stage loop loop-lab one");
  expect(step({ lessons: ["loop"], passed: ["loop-lab"], lab: "loop-lab" })).toBe("lesson etcd");
  expect(step({ stages: ["store/one", "store/two"], lab: "store" })).toBe("lesson history");
});

it("goes on from the furthest lesson, and comes back to what was left out", () => {
  expect(step({ lessons: ["etcd"], verified: ["store"] })).toBe("lesson history");
  expect(step({ lessons: ["etcd", "history"], verified: ["store"] })).toBe(
    "stage loop loop-lab one",
  );
  expect(step({ lessons: ["loop", "etcd", "history"], verified: ["store", "loop-lab"] })).toBe(
    "all done",
  );
});
