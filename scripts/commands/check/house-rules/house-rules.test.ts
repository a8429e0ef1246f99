import path from "node:path";
import { expect, it } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { root } from "../../../launcher/root.mjs";
import { houseFindings, testCodeFindings } from ".";

const reference = "export function move(from: string, to: string) {}";
const tradeOffs = "question: Why?\nreference: See `move.ts`.\n";

function findProblems(files: Record<string, string>, starter = reference): string[] {
  const { root: folder } = temporaryProject({ "trade-offs.yaml": tradeOffs, ...files });
  const lab = { folder, starter: { "move.ts": starter }, solution: { "move.ts": reference } };

  return houseFindings(lab).flatMap(({ problem }) => problem ?? []);
}

it.each([
  ["hints/zh.mdx", "```ts\nmove(this.#first, 'b');\n```", "hints/zh.mdx uses this.#first,"],
  ["instructions/en.mdx", "The key ⌘ helps.", "instructions/en.mdx has ⌘"],
  ["trade-offs.yaml", tradeOffs.replace("move", "gone"), "name one in backticks"],
  ["tests.ts", "\nt.expect(all, what).toEqual([true, false]);", "tests.ts:2: name each case"],
  ["hidden.ts", 'lab.test("a.b", "It moves", run);', "hidden.ts:1: write { en"],
  ["lab.ts", 'defineLab({ title: { en: "Move", zh: "Move" } });', "lab.ts:1: write { en"],
])("names the mistake in %s", (file, text, problem) => {
  expect(findProblems({ [file]: text })).toEqual([expect.stringContaining(problem)]);
});

it("names a function whose parameters the starter swaps", () => {
  const starter = "export function move(_to: string, from: string) {}";
  expect(findProblems({}, starter)).toEqual(["reorder those of move in starter/move.ts"]);
});

it("finds nothing in the code that the labs' tests share", () => {
  const findings = testCodeFindings(path.join(root, "labs", "world"));
  expect(findings.filter(({ problem }) => problem)).toEqual([]);
});
