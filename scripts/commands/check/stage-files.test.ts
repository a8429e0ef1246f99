import { expect, it } from "vitest";
import { withFolder } from "@/lib/grader/__fixtures__/vitest-lab";
import { findStageMismatches } from "./stage-files";

const readme = "# Lab\n## Stage 1: Commit\n## Stage 2: Lost messages\n```\n## Stage 9\n```\n";

function findIn(names: string, text = readme): Promise<string[]> {
  const tests = names.split(" ").map((name) => [`${name}.ts`, 'it("a", () => {});']);
  const files = { "README.md": text, ...Object.fromEntries(tests) };
  return withFolder(files, (folder) => findStageMismatches(folder, []));
}

it.each([
  ["1-commit.test", "README.md:3: stage 2 has no test file"],
  [
    "1-commit.test 2-loss.test 3-crash.test",
    "3-crash.test.ts: this is stage 3, but README.md has no",
  ],
  [
    "1-lost.test 2-b.test",
    '1-lost.test.ts: by the order of the files\' names, this is stage 1, "Commit", but it seems to be stage 2',
  ],
  ["commit.test drops.test", "drops.test.ts: by the order of the files' names, this is stage 2"],
  [
    "1-commit.test 2-loss.test comit.hidden.test",
    'comit.hidden.test.ts: no stage is named "comit"',
  ],
  ["1-commit.test 2-loss.hiden.test", "2-loss.hiden.test.ts: students see this file"],
  ["1-commit.test 2-loss.test crash.tests", "crash.tests.ts: these tests never run"],
])("reports the files %s", async (names, said) => {
  expect(await findIn(names)).toEqual([expect.stringContaining(said)]);
});

it.each([
  ["1-a.test 2-b.test a.hidden.test hidden.test", readme],
  ["commit.test lost-messages.test", readme],
  ["commit.test retry.test", `${readme}Write \`retry.ts\`.`],
  ["a.test b.test", "# Lab\n## Rules"],
])("accepts the files %s", async (names, text) => {
  expect(await findIn(names, text)).toEqual([]);
});
