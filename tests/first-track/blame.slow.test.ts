/** A failure points only at the student's mistake. We know where each mutant has its mistake. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import type { Failure } from "@/lib/contract/report";
import { gradeInV8 } from "@/lib/grader/__fixtures__/grading";
import { applyMutant, type Mutant } from "@/lib/grader/mutant";
import { readLab } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { listLabSteps } from "@/tests/tracks/steps";
import { firstTrack } from "./track";

const labs = [...new Set(listLabSteps(firstTrack.steps).map(({ lab }) => lab))];

async function runTest(id: string, files: Record<string, string>, test: string) {
  const lab = { ...readManifest(id)!, skipsLanguageHints: true };
  const bundle = readFileSync(path.join(root, "build", "labs", id, lab.bundles.visible), "utf8");
  const { tests } = await gradeInV8(lab, bundle, files, { seed: 1, only: [test], failFast: true });
  return tests.find(({ failure }) => failure)!;
}

/** The failure of each mutant in the given test, or else in the one that must catch it. */
async function listFailures(id: string, names?: readonly string[], test?: string) {
  const { solution, mutants } = await readLab(root, id);

  const failures: { mutant: Mutant; failure: Failure }[] = [];
  for (const mutant of mutants.filter(({ name }) => names?.includes(name) ?? true)) {
    const { failure } = await runTest(id, applyMutant(solution, mutant), test ?? mutant.killedBy);
    failures.push({ mutant, failure: failure! });
  }
  return { solution, failures };
}

/** The first line of the function or method that contains a line. */
function findFunction(text: string, line: number): string | undefined {
  const start =
    /^(export )?(async )?function |^ {2}(?!if |for |while |switch |return |await )(async )?#?\w+\(.*[({]$/;
  return text.split("\n", line).findLast((each) => start.test(each));
}

it.each(labs)("no mutant of %s gets a link outside the function with its mistake", async (id) => {
  const { solution, failures } = await listFailures(id);
  const strays = failures.flatMap(({ mutant, failure: { at } }) => {
    if (!at) return [];

    const text = mutant.files[at.file] ?? "";
    const correct = new Set(solution[at.file]!.split("\n"));
    const changed = text.split("\n").flatMap((line, index) => (correct.has(line) ? [] : index + 1));
    const isNear = changed.some((line) => findFunction(text, line) === findFunction(text, at.line));
    // A mutant may consist of a deleted line alone.
    const isDeletion = at.file in mutant.files && changed.length === 0;
    return isNear || isDeletion ? [] : `${mutant.name}: ${at.file}:${at.line}`;
  });
  expect(strays).toEqual([]);
});

it("links to the line that throws, if the test did not expect an exception", async () => {
  const { failures } = await listFailures("raft-log", ["overlap-appended"]);
  const { mutant, failure } = failures[0]!;
  expect(mutant.files["log.ts"]!.split("\n")[failure.at!.line - 1]).toContain("append(entries)");
});

it("names none of raft-log's given code for a mistake in the student's own", async () => {
  const given =
    /sendAppend|progress\.sent|forgetSentCommit|become(Probe|Replicate)|are resent|yours replies/;
  const failures = [
    ...(await listFailures("raft-log", ["sends-nothing-until-answered"])).failures,
    ...(await listFailures("raft-log", ["skips-known-retry"], "apply.faults")).failures,
  ];
  expect(failures).toHaveLength(2);
  for (const { failure } of failures) expect(failure.message?.en).not.toMatch(given);
  expect(failures[1]!.failure.message?.en).toMatch(/client-\d is still waiting.*`propose`/);
  expect(failures[1]!.failure.actual).toBeUndefined();
});

it("shows both commands and no story, if two servers apply one entry differently", async () => {
  const { solution } = await readLab(root, "raft-log");
  const changed =
    "entries: entries.map((one) => ({ ...one, command: one.command && { ...one.command, to } })),";
  const leader = solution["leader.ts"]!.replace(/^ {4}entries,$/m, changed);
  const run = await runTest("raft-log", { ...solution, "leader.ts": leader }, "apply.faults");

  expect(run.failure?.message?.en).toMatch(/applied different commands.*"to":"n\d"/);
  expect(run.story).toBeUndefined();
});

it.for<[string, string, RegExp, string?]>([
  ["raft-log", "forgets-the-snapshot", /state machine was not restored/],
  ["raft-log", "installs-unsynced", /should have saved and synced it/],
  ["raft-log", "reads-own-state", /answered get\(x\) at once.*`propose`/, "apply.values"],
  ["raft-log", "answers-put-early", /request that was not committed.*`propose`/, "apply.faults"],
  ["informer", "watch-from-newest", /watch from the list's version/],
])("%s says what its mutant %s did wrong", async ([id, name, message, test]) => {
  const { failures } = await listFailures(id, [name], test);
  expect(failures[0]!.failure.message?.en).toMatch(message);
});
