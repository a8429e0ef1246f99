import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { listFaults } from "@/lib/contract/fault-list";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { root } from "@/scripts/shared/built-labs";
import { centralLabs } from "./track";

/** Removes the reference's `sync()` from one file, and returns a test's failures for these seeds. */
async function failWithoutSync(labId: string, file: string, testId: string, seeds: number[]) {
  const { manifest, sources } = centralLabs.find(({ id }) => id === labId)!;
  const grader = new TrustedGrader(manifest, path.join(root, "build"));
  onTestFinished(() => grader.close());
  const broken = sources.solution[file]!.replace(/[\w.#]+\.sync\(\);/, ";");
  const failures = [];
  for (const seed of seeds) {
    const report = await grader.grade({ ...sources.solution, [file]: broken }, { seed }, 240_000);
    const test = report!.tests.find(({ id }) => id === testId)!;
    if (test.status === "failed") failures.push(test);
  }
  expect(failures).not.toEqual([]);
  return failures;
}

it("lists a crash of the server that forgot its term or its vote", async () => {
  const failures = await failWithoutSync(
    "raft-election",
    "hard_state.ts",
    "cluster.schedules",
    [1, 2, 3],
  );
  for (const test of failures) {
    const [server] = /n\d/.exec(test.failure!.actual!)!;
    const crash = expect.objectContaining({ kind: "crash", process: server });
    expect(listFaults(test.schedule!)).toContainEqual(crash);
  }
});

it("lists a crash when a follower loses entries that it has acknowledged", async () => {
  for (const test of await failWithoutSync("raft-log", "follower.ts", "leader.faults", [2]))
    expect(listFaults(test.schedule!).map(({ kind }) => kind)).toContain("crash");
});
