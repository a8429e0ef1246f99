import { defineLab } from "../../../contract/lab";

/** A lab for the grader's tests: a counter that must keep its value under generated faults. */
export default defineLab({
  id: "schedules",
  title: { en: "A counter that lasts", zh: "持久的计数器" },
  summary: { en: "Counts under faults.", zh: "在故障中计数。" },
  stages: { lasts: 1 },
  points: 1,
  files: [{ path: "counter.ts" }],
  buildsOn: [],
  startsAt: "remembers",
});
