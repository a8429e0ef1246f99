import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { stringify } from "yaml";
import { defineLab } from "@/lib/contract/lab";
import { readBreakIt } from "./break-it";

const solution = {
  "max.ts": `import { zero } from "./given";

// A heading.

/** The larger one. */
export function max(a: number, b: number): number {
  // A tie goes to b.
  return a > b ? a : /* equal */ b; // "//" is no comment in a string
}
export const url = "http://example.org";
`,
  "given.ts": "/** Given. */\nexport const zero = 0;\n",
  "other.ts": "export const isLess = (a: number, b: number) => a <= b;\n",
  "top.ts": 'export * from "./max";\n',
};

const definition = defineLab({
  id: "max",
  title: "Max",
  summary: "",
  stages: { max: 5, other: 5, top: 5 },
  points: 1,
  buildsOn: [],
  startsAt: "max.first",
  files: [
    { path: "max.ts", stage: "max" },
    { path: "other.ts", stage: "max", lastStage: "other" },
    { path: "top.ts", stage: "top" },
    { path: "given.ts", readonly: true },
  ],
});

const bug = (from: string, file = "max.ts") => ({
  changes: [{ file, from, to: "a < b" }],
  test: "t.max(1, 2).expect(2);",
  debrief: "It was the minimum.",
});

function read(bugs: Record<string, object>, files = ["max.ts"]) {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-break-it-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, text: string) =>
    writeFileSync(path.join(folder, "break-it", name), text);
  mkdirSync(path.join(folder, "break-it", "bugs"), { recursive: true });
  const exercise = { component: "max", files, setup: "None.", steps: ["max"], example: "t.x();" };
  write("exercise.yaml", stringify(exercise));
  write("steps.ts", "export interface Steps {}\n");
  for (const [name, content] of Object.entries(bugs)) write(`bugs/${name}`, stringify(content));
  return readBreakIt({ definition, folder, solution, starter: {}, mutants: [], spoiled: [] })!;
}

it("shows the suspect files without comments, and only the files that they import", () => {
  const { starter, bugs } = read({ "10.yaml": bug("a > b"), "2.yaml": bug("a > b") });
  expect(Object.keys(starter)).toEqual(["test.ts", "steps.ts", "max.ts", "given.ts"]);
  expect(starter["given.ts"]).toBe(solution["given.ts"]);
  expect(bugs.map(({ number }) => number)).toEqual([2, 10]);
  expect(bugs[0]?.files["max.ts"]).toBe(`import { zero } from "./given";

export function max(a: number, b: number): number {
  return a < b ? a : b;
}
export const url = "http://example.org";
`);
});

it("says which stages a bug needs: those that finish its file, and each file that imports that", () => {
  const written = { "1.yaml": bug("a > b"), "2.yaml": bug("a <= b", "other.ts") };
  const { bugs, stagesByFile } = read(written, ["max.ts", "other.ts", "top.ts"]);
  expect(bugs.map(({ neededStages }) => neededStages)).toEqual([["max", "top"], ["other"]]);
  expect(stagesByFile).toMatchObject({
    "max.ts": ["max"],
    "top.ts": ["max", "top"],
    "given.ts": [],
  });
});

it("leaves out a bug that does not apply, and says why", () => {
  const { bugs, spoiled } = read({
    "1.yaml": bug("a >= b"),
    "2.yaml": bug("number"),
    "3.yaml": bug("zero", "given.ts"),
  });
  expect(bugs).toEqual([]);
  expect(spoiled).toEqual([
    expect.stringMatching(/1\.yaml.*occurs 0 times/),
    expect.stringMatching(/2\.yaml.*occurs 3 times/),
    expect.stringMatching(/3\.yaml.*not among/),
  ]);
});

it("refuses a telling name, a missing field and a file that students do not write", () => {
  expect(() => read({ "flipped.yaml": bug("a > b") })).toThrow(/by a number/);
  expect(() => read({ "1.yaml": { ...bug("a > b"), debrief: undefined } })).toThrow(/debrief/);
  expect(() => read({}, ["given.ts"])).toThrow(/not a file that students edit/);
});
