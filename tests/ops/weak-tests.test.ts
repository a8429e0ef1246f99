import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";

const course = mkdtempSync(path.join(tmpdir(), "reconcile-weak-tests-"));
for (const part of ["content", "labs"])
  cpSync(path.join("examples/bank", part), path.join(course, part), { recursive: true });
afterAll(() => rmSync(course, { recursive: true, force: true }));

function run(...args: string[]): { status: number | null; output: string } {
  const env = { ...process.env, COURSE_DIR: course };
  const command = ["scripts/reconcile.mjs", ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    env,
    encoding: "utf8",
  });
  return { status, output: stdout + stderr };
}

it("stops a build and the check at a lab that passes wrong code, and tests only changed labs", () => {
  const record = path.join(course, ".reconcile/build/tested-labs/bank-account");
  expect(run("build")).toMatchObject({ status: 0 });
  const { mtimeMs } = statSync(record);

  const test = `import { it } from "vitest"; import * as split from "./split";
    it("runs", () => { Object.keys(split); });`;
  writeFileSync(path.join(course, "labs/split-bill/z-more.test.ts"), test);

  const output = expect.stringContaining("z-more.test.ts:2: This test passes even if");
  expect(run("build")).toEqual({ status: 1, output });
  expect(run("check", "split-bill", "--quick")).toEqual({ status: 1, output });
  expect(statSync(record).mtimeMs).toBe(mtimeMs);
});
