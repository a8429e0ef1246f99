import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { lacksHistory, parseCountLine } from "./counts";
import { failedFindings } from "./failures";
import type { Part } from "./parts";
import { parseTimes } from "./run-command";
import { runPart, type PartOptions } from "./run-part";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-part-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const log = path.join(folder, "part.log");

const script = (source: string, ...args: string[]) => [process.execPath, "-e", source, ...args];
const printing = (text: string, exitCode = 0) =>
  script(`console.log(process.argv[1]); process.exitCode = ${exitCode}`, text);
const run = (part: Part, options: Partial<PartOptions> = {}) =>
  runPart(part, {
    name: "part",
    log,
    env: process.env,
    failOnSkip: false,
    signal: new AbortController().signal,
    ...options,
  });

test("a part that passes shows nothing, and its log has the output", async () => {
  const result = await run({ command: printing("a $b 'c'"), inBackground: true });
  expect(result).toMatchObject({ counts: { passed: 1, failed: 0 }, failures: [] });
  expect(readFileSync(log, "utf8")).toBe("a $b 'c'\n");
});

test("a failed check shows its findings in full, without those that hold", async () => {
  const output = "cri\n  ✓ a\ncni\n  ✓ b\n  ✗ c: it failed\n      $ kubectl\n2 passed, 1 failed";
  const part = { command: printing(output, 1), count: parseCountLine, failures: failedFindings };
  expect(await run(part)).toMatchObject({
    counts: { passed: 2, failed: 1 },
    failures: ["cni\n  ✗ c: it failed\n      $ kubectl"],
  });
});

test.each([
  ["reports nothing", "a crash", 0],
  ["fails without naming a failure", "3 passed, 0 failed", 1],
])("a command that %s has failed, and shows all of its output", async (_, output, exitCode) => {
  const command = printing(output, exitCode);
  expect(await run({ command, count: parseCountLine, failures: failedFindings })).toMatchObject({
    counts: { failed: 1 },
    failures: [output],
  });
});

test("where everything is installed, a skip fails unless it needs an old commit", async () => {
  const part = { command: [], skipped: "no Node" };
  const failed = async (one: Part, failOnSkip: boolean) =>
    (await run(one, { failOnSkip })).counts.failed;
  expect(await failed(part, false)).toBe(0);
  expect(await failed(part, true)).toBe(1);
  const output = `Skipped: an old tab: skipped, ${lacksHistory}\nSkipped: no nginx`;
  expect(await failed({ command: printing(output), count: parseCountLine }, true)).toBe(1);
});

describe.skipIf(process.platform === "win32")("under a POSIX shell", () => {
  test("the processor time of a command's children counts", async () => {
    expect(parseTimes("0m0.250s 0m0.250s\n2m1.500000s 0m3.000000s\n")).toBe(125);
    const busy = "while (process.cpuUsage().user + process.cpuUsage().system < 500_000);";
    const command = script(`child_process.execFileSync(process.execPath, ["-e", "${busy}"])`);
    expect((await run({ command })).cpuSeconds).toBeGreaterThan(0.45);
  });

  test("the time limit ends a part and its children, and names the tests that were running", async () => {
    const hang = `console.log("Started: a\\nStarted: b\\nEnded: a\\n" + process.pid); setInterval(() => {}, 1000)`;
    const parent = `process.on("SIGINT", () => {}); child_process.spawn(process.execPath, ["-e", process.argv[1]], { stdio: "inherit" })`;
    const limit = new AbortController();
    const result = run({ command: script(parent, hang) }, { signal: limit.signal });
    const pid = () => Number(/^\d+$/m.exec(readFileSync(log, "utf8"))?.[0]);
    await expect.poll(pid).toBeGreaterThan(0);
    limit.abort();
    expect(await result).toMatchObject({
      counts: { passed: 0, failed: 1 },
      failures: ["The time limit stopped it at:\n  b"],
    });
    expect(() => process.kill(pid(), 0)).toThrow("ESRCH");
  });
});
