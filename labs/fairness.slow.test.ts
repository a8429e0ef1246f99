/** Edits of the references, which the labs' tests must accept, or refuse with a true message. */
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import type { TestReport } from "@/lib/contract/report";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";

interface Edit {
  readonly lab: string;
  readonly stage: string;
  readonly file: string;
  readonly from: string | RegExp;
  readonly to: string;
}

const sitePool = createGraderPool({ size: 1 });
const authorPool = createGraderPool({ size: 1, revealHidden: true });
afterAll(() => Promise.all([sitePool.close(), authorPool.close()]));

/** Runs the tests up to the edit's stage, and returns those that fail. */
async function findFailures(
  { lab, stage, file, from, to }: Edit,
  pool: GraderPool = sitePool,
): Promise<TestReport[]> {
  const manifest = readManifest(lab)!;
  const { solution } = labSources(path.join(root, "labs", lab), manifest);
  const edited = solution[file]!.replace(from, to);
  expect(edited).not.toBe(solution[file]);
  const allStages = manifest.groups.map(({ id }) => id);
  const stages = allStages.slice(0, allStages.indexOf(stage) + 1);
  const only = manifest.tests.filter(({ group }) => stages.includes(group)).map(({ id }) => id);
  const report = await pool.grade({ lab, files: { ...solution, [file]: edited }, seed: 1, only });
  expect(report.stop).toBeUndefined();
  expect(only).not.toEqual([]);
  return report.tests.filter(({ status }) => status === "failed");
}

it.each<[string, Edit]>([
  [
    "an async onMessage",
    {
      lab: "raft-election",
      stage: "lead",
      file: "raft.ts",
      from: "  onMessage(",
      to: "  async onMessage(",
    },
  ],
  [
    "heartbeats that wait with clock.sleep",
    {
      lab: "raft-election",
      stage: "lead",
      file: "raft.ts",
      from: 'this.capabilities.timers.set("heartbeat", this.config.heartbeatInterval);',
      to: `const ledTerm = this.hardState.currentTerm;
      this.capabilities.clock.sleep(this.config.heartbeatInterval).then(() => {
        if (this.hardState.currentTerm === ledTerm) this.sendHeartbeats();
      });`,
    },
  ],
  [
    "async functions in a leader",
    {
      lab: "raft-log",
      stage: "leader",
      file: "leader.ts",
      from: /function (propose|handleAppendEntriesResponse)\(/g,
      to: "async $&",
    },
  ],
  [
    "the variance as the mean of the squares minus the squared mean",
    {
      lab: "scheduler",
      stage: "affinity",
      file: "scorers.ts",
      from: /if \(shares.length === 2\).*/,
      to: `const average = (values) => values.reduce((a, b) => a + b) / values.length;
      return Math.sqrt(Math.max(0, average(shares.map((x) => x * x)) - average(shares) ** 2));`,
    },
  ],
])("accepts %s", async (_, edit) => {
  const failures = await findFailures(edit);
  expect(failures.map(({ id }) => id)).toEqual([]);
});

/** An edit that makes a function return `value` at once. */
function returnEarly(lab: string, stage: string, file: string, name: string, value: string): Edit {
  const from = new RegExp(`^(  |export function )${name}\\([^]*?\\): .*\\{$`, "m");
  return { lab, stage, file, from, to: `$& return ${value};` };
}

const returnsFalse = returnEarly("scheduler", "filter", "taint_toleration.ts", "filter", "false");

it.each<[string, Edit]>([
  ["`filter` returned a boolean", returnsFalse],
  [
    "`score` returned undefined",
    returnEarly("scheduler", "score", "taint_toleration.ts", "score", "undefined"),
  ],
  [
    "`list` returned an iterator",
    returnEarly("informer", "indexer", "indexer.ts", "list", "[].values()"),
  ],
  [
    "`shouldCallHook` returned a boolean",
    returnEarly("admission-chain", "selecting", "matcher.ts", "shouldCallHook", "true"),
  ],
  [
    "must be a diagnosis",
    returnEarly("pod-doctor", "waiting", "waiting.ts", "diagnoseWaiting", '"unknown"'),
  ],
])("names a wrong type: %s", async (message, edit) => {
  const [first] = await findFailures(edit);
  expect(first?.failure?.message?.en).toContain(message);
});

it("gives a hidden test's details only to an author's pool", async () => {
  const forStudent = await findFailures(returnsFalse);
  const forAuthor = await findFailures(returnsFalse, authorPool);
  expect(forStudent.find(({ hidden }) => hidden)?.failure).toEqual({ code: "hidden" });
  expect(forAuthor.find(({ hidden }) => hidden)?.failure).toMatchObject({ actual: "false" });
});
