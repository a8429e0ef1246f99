import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { countStageLines } from "@/lib/grader/publish/stages/stage-lines";
import { measureStages } from "./stage-sizes";

function labWith(starter: string) {
  const groups = ["one", "two", "three"].map((id, index) => ({
    id,
    title: { en: `Stage ${index + 1}: ${id}`, zh: `阶段 ${index + 1}：${id}` },
  }));
  return { groups, files: [{ path: "a.ts", stage: "one" }], starter: { "a.ts": starter } };
}

const count = (starter: string, reference: string) =>
  countStageLines(labWith(starter), { "a.ts": reference });

it("counts no comment, import, blank line, lone bracket or line of the starter", () => {
  const starter = "const given = 1;\nexport function f() {\n  throw new Error();\n}";
  const reference = `import {
  a,
} from "./a";

/**
 * A comment.
 */
export function f() { // Another one.
  /* And
     one more. */
  return a([
    "// text",
  ]);
}
const given = 1;`;
  expect(count(starter, reference)).toEqual([2, 0, 0]);
});

it("gives a line the stage of its statement, its function or the starter's function", () => {
  const starter =
    "class A {\n  /** Stage 2. */\n  f() {\n  }\n  /** Stages 1 and 3. */\n  g() {\n  }\n}";
  const reference = `class A {
  f() {
    one();
    // Stage 3: a later addition.
    if (late) {
      two();
    }
    three();
    four();
  }
  g() {
    five();
    six();
  }
}`;
  expect(count(starter, reference)).toEqual([1, 3, 3]);
});

it("gives a helper to the earliest stage that uses it, also through another helper", () => {
  const starter = "/** Stage 3. */\nfunction f() {\n}\n/** Stage 2. */\nfunction g() {\n}";
  const reference = `function f() {
  odd();
}
function g() {
  even();
}
function even() {
  odd();
}
function odd() {
  even();
}`;
  expect(count(starter, reference)).toEqual([0, 5, 1]);
});

it("allows a minute for each line and the reading, and shares lines with a stage that has none", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "stage-sizes-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(path.join(folder, "instructions"));
  const minutesOfWords = (minutes: number) => "word ".repeat(170 * minutes);
  const sections = [
    minutesOfWords(1),
    `## Stage 1 · One\n\n${minutesOfWords(2)}`,
    `## Stage 2 · Two\n\n${minutesOfWords(5)}`,
    `## API\n\n${minutesOfWords(4)}`,
  ];
  writeFileSync(path.join(folder, "instructions", "en.mdx"), sections.join("\n\n"));
  const solution = { "a.ts": "a();\n// Stage 2.\nb(\n  1,\n  2,\n  3,\n);" };
  expect(measureStages(labWith(""), { folder, solution })).toEqual([
    { id: "one", lines: 1, thought: 0, minutes: 8 },
    { id: "two", lines: 2, thought: 0, minutes: 7 },
    { id: "three", lines: 2, thought: 0, minutes: 3 },
  ]);
});

it("adds time for thought to a stage whose steps are in a hint", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "stage-sizes-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(path.join(folder, "hints"));
  const hints = "## Stage 1: The steps\n## Stage 2: The steps {#added}\n## Stage 3: A question";
  writeFileSync(path.join(folder, "hints", "en.mdx"), hints);
  const solution = { "a.ts": `a();\n${"// Stage 2.\nb();\n".repeat(9)}// Stage 3.\nc();` };
  expect(measureStages(labWith(""), { folder, solution })).toEqual([
    { id: "one", lines: 1, thought: 3, minutes: 5 },
    { id: "two", lines: 9, thought: 5, minutes: 15 },
    { id: "three", lines: 1, thought: 0, minutes: 2 },
  ]);
});

it("shares no lines with a stage whose code is given", () => {
  const lab = labWith("");
  const groups = lab.groups.map((group) => ({ ...group, isGiven: group.id === "two" }));
  const solution = { "a.ts": "a();\nb();\n// Stage 3.\nc();" };
  const sizes = measureStages({ ...lab, groups }, { folder: "no-texts", solution });
  expect(sizes.map(({ lines }) => lines)).toEqual([2, 0, 1]);
});
