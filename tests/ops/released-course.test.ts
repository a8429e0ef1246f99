/**
 * released-course/ has one lab in the form of each release: `counter` for 1eb3351, and the example
 * course of fc22650a. Never update them to a newer form.
 */
import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, it } from "vitest";
import { staleFiles } from "@/scripts/shared/derived-files/lab";
import counter from "./released-course/labs/counter/lab";

const course = mkdtempSync(path.join(tmpdir(), "reconcile-released-"));
cpSync(path.join(import.meta.dirname, "released-course"), course, { recursive: true });
afterAll(() => rmSync(course, { recursive: true, force: true }));

async function run(command: string) {
  const env = { ...process.env, COURSE_DIR: course };
  const args = ["scripts/reconcile.mjs", command];
  return (await promisify(execFile)(process.execPath, args, { env })).stdout;
}

it("passes both checks, with only suggestions for the first release's lab", async () => {
  const labs = await run("check");
  expect(labs).toContain("✓ mutant adds-two is caught by count.adds");
  expect(labs).toContain("✓ comments exist in both languages");
  expect(labs).not.toContain("25 minutes");
  expect(labs).not.toContain("! comments exist");
  expect(labs.match(/! lab\.ts has the current form/g)).toHaveLength(1);
  expect(await run("check-content")).toMatch(/ 0 failed\n$/);

  const built = path.join(course, ".reconcile/build/labs/counter/manifest.json");
  expect(JSON.parse(readFileSync(built, "utf8"))).toMatchObject({
    minutes: 60,
    stages: { count: 30, failures: 30 },
  });
});

it("does not overwrite a hand-written behaviours/student.ts", () => {
  const stale = staleFiles(path.join(course, "labs/counter"), counter);
  expect([...stale.keys()]).toEqual(["solution/index.ts"]);
});
