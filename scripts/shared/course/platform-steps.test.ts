import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { runSteps } from "../../build-tools/run-steps";
import { steps } from "../../build-tools/steps";
import { listDueSteps } from "./platform-steps";

it("builds the built-in lessons and tests their labs only for a course that uses them", async () => {
  const checkout = mkdtempSync(path.join(tmpdir(), "platform steps "));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  const withoutResults = steps.map((step) => ({ ...step, makes: [] }));

  async function build({ isRemix }: { isRemix: boolean }): Promise<string[]> {
    const due = await listDueSteps(checkout, withoutResults, async () => isRemix);
    const idle = due.map((each) => ({ ...each, step: { ...each.step, run: async () => {} } }));
    await runSteps(checkout, idle, { atOnce: 1, ended: () => {} });
    return due.map(({ step }) => step.name);
  }

  const first = await build({ isRemix: false });
  const skipped = steps.map(({ name }) => name).filter((name) => !first.includes(name));
  expect(skipped).toEqual(["lessons", "lab-tests", "mistakes"]);
  expect(await build({ isRemix: false })).toEqual([]);

  expect(await build({ isRemix: true })).toEqual([...skipped, "server"]);
  expect(await build({ isRemix: false })).toEqual([]);

  writeFileAtomic(path.join(checkout, "content", "course.yaml"), "edited");
  expect(await build({ isRemix: false })).toEqual(["server"]);
  expect(await build({ isRemix: true })).toEqual(["lessons", "server"]);
});
