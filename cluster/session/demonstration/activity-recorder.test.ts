import { expect, it } from "vitest";
import { ActivityRecorder } from "./activity-recorder";

const createRecorder = () => new ActivityRecorder({ lab: "informer", file: "indexer.ts" });

it("counts repeated log lines, and leaves out those of the student's other labs", () => {
  const recorder = createRecorder();
  const own = "at add (student/informer/indexer.ts:12:5)";
  recorder.addLine("added", own);
  recorder.addLine("queued", `at add (student/workqueue/queue.ts:3:1)\n${own}`);
  recorder.addLine("added", own);
  recorder.addLine("in Safari", "add@");
  expect(recorder.read().lines).toMatchObject([
    { text: "added", place: "indexer.ts:12", count: 2 },
    { text: "in Safari", place: undefined, count: 1 },
  ]);
});

it("keeps only the latest lines of an endless log", () => {
  const recorder = createRecorder();
  for (let i = 1; i <= 1_000; i++) recorder.addLine(`line ${i}`);
  const { lines } = recorder.read();
  expect(lines).toHaveLength(100);
  expect(lines.at(-1)?.text).toBe("line 1000");
});
