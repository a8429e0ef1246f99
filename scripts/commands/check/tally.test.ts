import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { finding, warning, type Finding } from "../../shared/checks/finding";
import { PassedBefore } from "../../shared/checks/passed-before";
import { Tally } from "./tally";

const findingsOf: Record<string, Finding[]> = {
  broken: [finding("solution passes", "it failed"), finding("it builds", undefined)],
  warned: [warning("tests wait", ["a.test.ts:3"])],
  sound: [finding("solution passes", undefined)],
};

beforeEach(() => void vi.stubEnv("CI", ""));
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Checks three labs, as a new process does. */
async function check(root: string, countsUnchanged = false) {
  let output = "";
  vi.spyOn(process.stdout, "write").mockImplementation((text) => Boolean((output += String(text))));
  const tally = new Tally({ countsUnchanged, inChinese: false });
  let checked: readonly string[] = [];

  await tally.reportAll(Object.keys(findingsOf), new PassedBefore(root), async (due) => {
    checked = due;
    const findings = new Map(due.map((id) => [id, Promise.resolve(findingsOf[id]!)]));
    return { findings, close() {} };
  });
  return { checked, output, summary: tally.summary };
}

test("a second check repeats only the failed lab, and prints the same lines", async () => {
  const { root } = temporaryProject({});
  const first = await check(root);

  expect(first.output).toMatch(/^broken\n.*it failed\nwarned\n.*\n.*a\.test\.ts:3\n$/);
  expect(await check(root)).toEqual({ ...first, checked: ["broken"] });
  expect((await check(root, true)).summary).toBe(
    "1 passed, 1 failed, 2 unchanged since they passed, 1 warned",
  );

  vi.stubEnv("CI", "true");
  expect(await check(root, true)).toEqual(first);
});
