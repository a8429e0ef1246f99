import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import type { LeftOutDrafts } from "@/lib/content/model/known-ids";
import { writeFileAtomic } from "@/lib/files";
import { buildOrExit } from "./build-or-exit";
import { CommandFailed } from "./run-node";

const drafts: LeftOutDrafts = {
  lessons: ["leases"],
  folders: ["content/time/leases"],
  labs: ["lock"],
  missions: ["outage"],
  figures: ["expiry"],
  terms: [],
};

/** Runs a build without those drafts, whose only step fails. Returns what follows the step's output. */
async function failWith(output: string): Promise<string> {
  const root = mkdtempSync(path.join(tmpdir(), "failed-build-"));
  writeFileAtomic(path.join(root, draftsRecord), JSON.stringify(drafts));
  onTestFinished(() => {
    vi.restoreAllMocks();
    rmSync(root, { recursive: true });
  });
  const printed = vi.spyOn(console, "error").mockReturnValue();
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
  vi.spyOn(process, "exit").mockImplementation((code) => {
    throw new Error(`exit ${code}`);
  });

  const run = () => Promise.reject(new CommandFailed("step", output));
  const step = { name: "step", title: "step", after: [], reads: [], makes: [], run };
  await expect(buildOrExit(root, [step])).rejects.toThrow("exit 1");
  return printed.mock.calls.join("\n");
}

it.each([
  ["content/time/leases/term.png does not exist", "content/time/leases"],
  ['Could not resolve "../leases/plot"', "content/time/leases"],
  ['Could not resolve "@/labs/lock/solution/lock"', "labs/lock"],
  ['there is no mission "outage"', 'the mission "outage"'],
  ['there is no figure "expiry"', 'the figure "expiry"'],
])("names the part of a draft that is needed: %s", async (output, part) => {
  expect(await failWith(output)).toContain(`drafts, and so it lacks ${part}.`);
});

it.each([
  'content/time/clocks/en.md:13 error reference-unknown there is no lesson "nope"',
  "labs/clock/solution/lock.ts:7: ';' expected.",
  "1-drift.test.ts:4: this calls no matcher, as in expect(lock).toBe(true).",
])("does not blame the drafts for another error: %s", async (output) => {
  expect(await failWith(output)).toBe("");
});
