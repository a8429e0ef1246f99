import { defineLab } from "../../../contract/lab";

/** A lab for the grader's tests. It runs the submitted code and shows the result. */
export default defineLab({
  id: "probe",
  title: { en: "Probe", zh: "探针" },
  summary: { en: "Probes.", zh: "探测。" },
  stages: { g: 1 },
  points: 1,
  files: [{ path: "probe.ts" }],
  buildsOn: [],
  startsAt: "value",
});
