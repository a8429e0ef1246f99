import { expect, it } from "vitest";
import { failureMarks } from "./marks";

const at = (line: number) => ({ file: "queue.ts", line, column: 5 });

it("marks each line that the shown failure names, once", () => {
  const missingAwaits = [3, 9].map((line) => ({ at: at(line), mistake: "call" as const }));
  const failure = { code: "threw" as const, at: at(9), frames: [at(9), at(20)], missingAwaits };
  const marks = failureMarks(
    { title: { en: "Test", zh: "题" }, failure },
    undefined,
    ({ en }) => en,
  );
  expect(marks).toEqual([3, 9].map((line) => ({ ...at(line), label: "Test" })));
});
