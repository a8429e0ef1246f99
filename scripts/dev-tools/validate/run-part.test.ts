import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { lacksHistory, parseCountLine } from "./counts";
import { listParts, type Part } from "./parts";
import { runPart } from "./run-part";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-part-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const log = path.join(folder, "part.log");

const printing = (text: string, exitCode = 0) => ({
  name: "part",
  args: ["-e", `console.log(process.argv[1]); process.exitCode = ${exitCode}`, text],
});
const run = (part: Part, failOnSkip = false) => runPart(part, { log, failOnSkip });
const check = listParts({ basic: true }).find(({ name }) => name === "labs")!;

test("a part that passes shows nothing, and its log has the output", async () => {
  const result = await run({ ...printing("a $b 'c'"), inBackground: true });
  expect(result).toMatchObject({ counts: { passed: 1, failed: 0 }, failures: [] });
  expect(readFileSync(log, "utf8")).toBe("a $b 'c'\n");
});

test("a failed check shows every lab that has failed, and no other", async () => {
  const cni = "cni\n  ! b (warning)\n  ✗ c: it failed\n      $ kubectl\n";
  const output = `cri\n  ! a (warning)\n${cni}csi\n  ! a (warning)\ndns\n  ✗ d\n2 passed, 2 failed`;
  expect(await run({ ...check, ...printing(output, 1) })).toMatchObject({
    counts: { passed: 2, failed: 2 },
    failures: [`${cni}dns\n  ✗ d`],
  });
});

test.each([
  ["reports nothing", "a crash", 0],
  ["fails without naming a failure", "3 passed, 0 failed", 1],
])("a command that %s has failed, and shows all of its output", async (_, output, exitCode) => {
  expect(await run({ ...check, ...printing(output, exitCode) })).toMatchObject({
    counts: { failed: 1 },
    failures: [output],
  });
});

test("where everything is installed, a skip fails unless it needs an old commit", async () => {
  const part = { name: "part", args: [], skipped: "no Node" };
  const failed = async (one: Part, failOnSkip: boolean) =>
    (await run(one, failOnSkip)).counts.failed;
  expect(await failed(part, false)).toBe(0);
  expect(await failed(part, true)).toBe(1);
  const output = `Skipped: an old tab: skipped, ${lacksHistory}\nSkipped: no nginx`;
  expect(await failed({ ...printing(output), count: parseCountLine }, true)).toBe(1);
});
