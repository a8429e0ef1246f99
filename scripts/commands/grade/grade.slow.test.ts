import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { limits } from "@/lib/grader/compile/limits";
import { readLab } from "@/lib/lab-folder/sources";
import { readSubmission } from "../../shared/grading/files";
import { ensureLabsBuilt, root } from "../../shared/built-labs";
import { UsageError, wordsOf } from "../../shared/grading/messages";

interface Result {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

const { definition, solution, starter } = await readLab(root, "workqueue");
const lab = { ...definition, starter };
const folder = mkdtempSync(path.join(tmpdir(), "grade with space-"));
afterAll(() => rmSync(folder, { recursive: true }));

function grade(...args: string[]): Promise<Result> {
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      [path.join(root, "scripts/reconcile.mjs"), "grade", ...args],
      { cwd: folder, env: { ...process.env, LANG: "C", LC_ALL: "C" } },
      (error, stdout, stderr) => {
        resolve({ code: error ? Number(error.code) : 0, stdout, stderr });
      },
    );
  });
}

beforeAll(() => {
  for (const [name, files] of [
    ["solution", solution],
    ["starter", starter],
  ] as const) {
    mkdirSync(path.join(folder, name));
    for (const [file, text] of Object.entries(files))
      writeFileSync(path.join(folder, name, file), text);
  }
  mkdirSync(path.join(folder, "empty"));
  mkdirSync(path.join(folder, "large"));
  writeFileSync(path.join(folder, "large", "queue.ts"), `// ${"x".repeat(200_000)}`);
  mkdirSync(path.join(folder, "latin1"));
  writeFileSync(
    path.join(folder, "latin1", "queue.ts"),
    Buffer.from("// caf\xe9\nexport class Queue {}\n", "latin1"),
  );
});

describe("npm run grade", () => {
  it("passes the reference: exit code 0, every test with a tick", async () => {
    const { code, stdout } = await grade("workqueue", "solution");
    expect(stdout).toMatch(/✓ .*\n/);
    expect(stdout).not.toMatch(/✗|\u001b/);
    expect(stdout.trimEnd().split("\n").at(-1)).toBe("All tests passed.");
    expect(code).toBe(0);
  });

  it("fails the starter: exit code 1, the first failure in full, in the language asked for", async () => {
    await ensureLabsBuilt(["workqueue"]);
    const { code, stdout, stderr } = await grade("workqueue", "starter", "--lang", "zh");
    expect(stderr, "nothing has changed, so nothing is built").toBe("");
    expect(stdout).toMatch(
      /✗ 元素按加入的先后顺序取出\n {2}.*\n {2}Error: .*\n {2}queue\.ts 第 \d+ 行/,
    );
    expect(code).toBe(1);
  });

  it("writes exactly one object with --json, with the seed that was asked for", async () => {
    const { code, stdout } = await grade(
      "workqueue",
      "starter/queue.ts",
      "solution/delaying.ts",
      "solution/rate_limiters.ts",
      "solution/rate_limiting.ts",
      "--json",
      "--seed",
      "4294967295",
    );
    const report = JSON.parse(stdout) as {
      verdict: string;
      seed: number;
      tests: { status: string }[];
    };
    expect(report).toMatchObject({ verdict: "failed", seed: 4294967295 });
    expect(report.tests.map(({ status }) => status)).toContain("passed");
    expect(report.tests, "an author sees why a hidden test failed").toContainEqual(
      expect.objectContaining({
        hidden: true,
        failure: expect.objectContaining({ code: "threw" }),
      }),
    );
    expect(code).toBe(1);
  });

  it("says what is wrong with --json too, and exits with 2", async () => {
    const { code, stdout } = await grade("nolab", "solution", "--json");
    expect(JSON.parse(stdout)).toEqual({
      version: 1,
      verdict: "error",
      tests: [],
      error: {
        code: "unknownLab",
        message: expect.stringMatching(/no lab called “nolab”\. Labs: .*workqueue/) as string,
      },
    });
    expect(code).toBe(2);
  });

  it("keeps standard output clean and prints no stack trace when used wrongly", async () => {
    const { code, stdout, stderr } = await grade("workqueue", "solution", "--fast");
    expect(stdout).toBe("");
    expect(stderr).toMatch(/^error: unknown option '--fast'\nUsage: reconcile grade/);
    expect(stderr).not.toMatch(/^\s+at /m);
    expect(code).toBe(2);
  });

  it.each([
    [
      "a missing file",
      ["workqueue", "nowhere/queue.ts"],
      /no file or directory nowhere\/queue\.ts/,
    ],
    [
      "a directory without the lab's files",
      ["workqueue", "empty"],
      /empty contains none of the lab’s files/,
    ],
    [
      "a file of 200 kB",
      ["workqueue", "large/queue.ts", "starter/delaying.ts"],
      /large\/queue\.ts is 196 kB; the limit is 64 kB/,
    ],
    [
      "a file that is not UTF-8",
      ["workqueue", "latin1/queue.ts"],
      /latin1\/queue\.ts is not UTF-8 text \(see line 1\)/,
    ],
    [
      "a file that is not the lab's",
      ["workqueue", "solution", "/etc/hostname"],
      /not a file of this lab/,
    ],
    [
      "a file given twice",
      ["workqueue", "solution", "starter/queue.ts"],
      /queue\.ts is given twice/,
    ],
    ["a file left out", ["workqueue", "solution/queue.ts"], /delaying\.ts is missing/],
  ])("says clearly what is wrong with %s", (_, args, message) => {
    expect(() => {
      try {
        readSubmission(lab, args.slice(1), limits.fileBytes, folder);
      } catch (error) {
        throw error instanceof UsageError ? new Error(error.inWords(wordsOf("en"))) : error;
      }
    }).toThrow(message);
  });
});
