import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeTree } from "../../shared/course/mirror";
import { labFiles } from "../../shared/templates/lab-files";
import { removeSampleHiddenTest } from "./sample-hidden-test";

const sample = labFiles("my-keys");
const solution = "solution/my_keys.ts";
const ownFunction = { [solution]: "export const twice = (n: number): number => 2 * n;\n" };

it.each<[string, Record<string, string>, stage: string, isKept: boolean]>([
  ["keeps it in a new lab", {}, "basics", true],
  ["keeps it after a new comment", { [solution]: `// Mine.\n${sample[solution]}` }, "basics", true],
  ["deletes it once the function is replaced", ownFunction, "basics", false],
  ["deletes it once the stage is renamed", {}, "keys", false],
  [
    "keeps it once the author has edited it",
    { ...ownFunction, "hidden.ts": `// Mine.\n${sample["hidden.ts"]}` },
    "keys",
    true,
  ],
])("the sample's hidden test: generate %s", (_, edits, stage, isKept) => {
  const folder = mkdtempSync(path.join(tmpdir(), "sample-lab-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = Object.entries({ ...sample, ...edits });
  writeTree(folder, new Map(files.map(([file, text]) => [file, Buffer.from(text)])));
  const lab = { id: "my-keys", files: [{ path: "my_keys.ts" }], stages: { [stage]: 5 } };
  expect(removeSampleHiddenTest(folder, lab)).toBe(!isKept);
  expect(existsSync(path.join(folder, "hidden.ts"))).toBe(isKept);
});
