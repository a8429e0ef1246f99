/** These tests cover how the build and the content check treat an author's generators. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { memoryFiles } from "../files/files";
import { projectPath } from "../files/root";
import { readProject } from "../read/project";
import { stampedProject } from "../testing/stamped";
import { checkGenerators } from "./check";
import { readGenerators } from "./read";

const file = "content/basics/loop/generators/double.ts";
const source = `import { double } from "../../../../labs/loop-lab/solution/double";
import { generator } from ${JSON.stringify(projectPath("lib/contract/generator"))};
export default generator({
  section: "second",
  draw(random) {
    const n = random.int(3, 99);
    return {
      given: [{ caption: "Input", columns: ["n"], rows: [[String(n)]] }],
      prompt: "What is its double?",
      answer: String(double(n)),
      options: [n + n, n + 2].map((value) => ({ value: String(value), reason: "Add it to itself." })),
    };
  },
});`;

async function check(generators: Record<string, string>, inherited: readonly string[] = []) {
  const root = mkdtempSync(path.join(tmpdir(), "generators "));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const code = {
    "labs/loop-lab/solution/double.ts": "export const double = (secret: number) => 2 * secret;",
    "labs/loop-lab/hidden.ts": "export const double = (n: number) => 2 * n;",
    ...generators,
  };
  for (const [name, text] of Object.entries(code)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  const files = memoryFiles({ ...stampedProject(), ...generators });
  const project = await readProject(files);
  const known = { ...project.known, inherited: new Set(inherited) };
  const { found, issues } = await readGenerators(files, { ...project, known }, root);
  return {
    found,
    issues: [...project.issues, ...issues, ...(await checkGenerators(found, ["en"]))],
  };
}

test("a generator is listed with its lesson, its section and the course's own references in it", async () => {
  const { found, issues } = await check({ [file]: source });
  expect(issues).toEqual([]);
  expect(found.map(({ entry }) => entry)).toEqual([
    {
      id: "double",
      title: { en: "Second", zh: "第二" },
      lesson: "loop",
      section: "second",
      ownReferences: ["loop-lab"],
    },
  ]);
  expect(found[0]?.script).not.toContain("secret");
});

test("a generator's own title replaces that of its section", async () => {
  const { found } = await check({ [file]: source.replace("section:", 'title: "Twice", section:') });
  expect(found[0]?.entry.title).toEqual({ en: "Twice", zh: "Twice" });
});

test("a generator can be for exams only", async () => {
  const { found } = await check({ [file]: source.replace("section:", "examOnly: true, section:") });
  expect(found).toMatchObject([{ entry: { id: "double", examOnly: true } }]);
});

test("a question does not contain its solution", async () => {
  const { found } = await check({ [file]: source });
  const { question, solution } = await found[0]!.generator.generate(2 ** 40);
  expect(Object.keys(question)).toEqual(["given", "prompt", "options"]);
  expect(question.options.map(Object.keys)).toEqual([
    ["id", "text"],
    ["id", "text"],
  ]);
  expect(question.options.map(({ id }) => id)).toEqual(["a", "b"]);
  expect(Object.keys(solution.reasons)).toEqual(["a", "b"]);
});

test.each([
  ["n + n, n + 2", "n + 1, n + 2", /seed 1, the answer "\d+" is not among the options/],
  ["n + n, n + 2", "n + n, 2 * n", /fewer than two distinct options/],
  ["reason:", 'text: "Even", reason:', /two options have the text "Even"/],
  ["random.int(3, 99)", "3 + Math.floor(Math.random() * 1e9)", /two runs made different questions/],
  ["random.int(3, 99)", "5", /every seed makes the same question/],
  ["const n =", "if (random) return; const n =", /no suitable case in 1000 calls/],
  ["const n =", 'throw new Error("it broke"); const n =', /seed 1, it broke/],
  ['"What is its double?"', "`What is ${[][0]}?`", /missing value: "What is undefined\?"/],
  ['["n"]', '["n", "m"]', /"Input" does not have one cell for each column/],
  ["export default", "export const other =", /must have the form: export default generator/],
  ["solution/double", "solution/triple", /double\.ts:1: Could not resolve/],
  ["solution/double", "hidden", /hidden\.ts, which must never reach a browser/],
])("replacing %s with %s is reported", async (from, to, message) => {
  const { issues } = await check({ [file]: source.replace(from, () => to) });
  expect(issues).toMatchObject([
    { level: "error", code: "generator-failed", file, message: expect.stringMatching(message) },
  ]);
});

test("a file's name must be a valid id", async () => {
  const { issues } = await check({ [file.replace("double", "My Double")]: source });
  expect(issues).toMatchObject([{ message: expect.stringMatching(/lower-case words/) }]);
});

test("an unknown section is an error, unless a remix has dropped it from a built-in lesson", async () => {
  const generators = { [file]: source.replace('"second"', '"secnod"') };
  expect((await check(generators)).issues).toMatchObject([
    { code: "reference-unknown", message: expect.stringMatching(/"secnod".*"second"/) },
  ]);
  const remix = await check(generators, [file]);
  expect(remix.issues).toEqual([]);
  expect(remix.found[0]?.entry).not.toHaveProperty("section");
});
