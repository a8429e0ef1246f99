import { expect, onTestFinished, test, vi } from "vitest";
import { failureOf } from "./failures";

const sources = new Map([["student/queue.ts", { file: "queue.ts" }]]);
const thrown = (stack: string) =>
  Object.assign(new TypeError("cannot read property 'header' of undefined"), { stack });

test("a TypeError far from the student's lines says that the test could not use what it was given", () => {
  const failure = failureOf(thrown("    at put (harness.js:9:1)"), sources);
  expect(failure).toMatchObject({
    code: "threw",
    thrown: "TypeError: cannot read property 'header' of undefined",
  });
  expect(failure.message?.en).toContain("is a `return` missing?");
});

test("a TypeError in the student's lines is shown there, with what it means", () => {
  expect(failureOf(thrown("    at get (student/queue.ts:12:3)"), sources)).toEqual({
    code: "threw",
    message: {
      en: expect.stringContaining("reads or sets “header”") as string,
      zh: expect.stringContaining("“header”") as string,
    },
    thrown: "TypeError: cannot read property 'header' of undefined",
    at: { file: "queue.ts", line: 12, column: 3 },
    frames: [{ file: "queue.ts", line: 12, column: 3 }],
  });
});

test("a method that this engine is too old for is not called a wrong name", () => {
  vi.stubGlobal("Iterator", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  const explained = (message: string) =>
    failureOf(Object.assign(thrown("at get (student/queue.ts:1:1)"), { message }), sources).message
      ?.en;
  expect(explained("pods.values(...).map is not a function")).toContain(
    "lacks Iterator.prototype.map",
  );
  expect(explained("pods.map is not a function")).toContain("Is the name right");
});
