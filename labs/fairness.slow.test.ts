/** Edits of the references, which the labs' tests must accept, or refuse with a true message. */
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import type { TestReport } from "@/lib/contract/report";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";

interface Edit {
  readonly lab: string;
  /** The last stage to run. */
  readonly stage?: string;
  /** One test to run in place of stages, and a seed with which it reaches the edit. */
  readonly test?: string;
  readonly seed?: number;
  readonly file: string;
  readonly from: string | RegExp;
  readonly to: string;
}

const sitePool = createGraderPool({ size: 1 });
const authorPool = createGraderPool({ size: 1, revealHidden: true });
afterAll(() => Promise.all([sitePool.close(), authorPool.close()]));

/** Runs the edit's tests, and returns those that fail. */
async function findFailures(
  { lab, stage = "", test, seed = 1, file, from, to }: Edit,
  pool: GraderPool = sitePool,
): Promise<TestReport[]> {
  const manifest = readManifest(lab)!;
  const { solution } = labSources(path.join(root, "labs", lab), manifest);
  const edited = solution[file]!.replace(from, to);
  expect(edited).not.toBe(solution[file]);
  const allStages = manifest.groups.map(({ id }) => id);
  const stages = allStages.slice(0, allStages.indexOf(stage) + 1);
  const only = manifest.tests
    .filter(({ id, group }) => id === test || stages.includes(group))
    .map(({ id }) => id);
  const report = await pool.grade({ lab, files: { ...solution, [file]: edited }, seed, only });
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
      stage: "score",
      file: "scorers.ts",
      from: /if \(shares.length === 2\).*/,
      to: `const average = (values) => values.reduce((a, b) => a + b) / values.length;
      return Math.sqrt(Math.max(0, average(shares.map((x) => x * x)) - average(shares) ** 2));`,
    },
  ],
  [
    "pruning that skips an array without an item schema",
    {
      lab: "crd",
      test: "hidden.any-object",
      file: "pruning.ts",
      from: "value.forEach(",
      to: "if (schema.items) value.forEach(",
    },
  ],
  [
    "validation that stops at a type error",
    {
      lab: "crd",
      test: "hidden.any-object",
      file: "validation.ts",
      from: "found.push(typeError(path, value, types))",
      to: "return [typeError(path, value, types)]",
    },
  ],
  [
    "a runtime that ignores a second start",
    {
      lab: "cri",
      test: "hidden.any-calls",
      seed: 2,
      file: "runtime.ts",
      from: "await sandbox.oci.start(id)",
      to: "if (!this.#runs(id)) await sandbox.oci.start(id)",
    },
  ],
  [
    "a runtime that creates no container in a stopped sandbox",
    {
      lab: "cri",
      test: "hidden.any-calls",
      file: "runtime.ts",
      from: "const image = this",
      to: "if (!sandbox.ready) throw new RpcError('FAILED_PRECONDITION','x'); const image = this",
    },
  ],
  [
    "the verb get for a HEAD of a collection",
    {
      lab: "handler-chain",
      test: "hidden.any-request",
      file: "request_info.ts",
      from: '(verb === "get" || verb',
      to: '((verb === "get" && method === "GET") || verb',
    },
  ],
  [
    "selectors in the information about a POST",
    {
      lab: "handler-chain",
      test: "hidden.any-request",
      file: "request_info.ts",
      from: "...selectors,",
      to: '...selectors, ...(verb==="create"&&name===""&&{labelSelector:query.get("labelSelector")??""}),',
    },
  ],
  [
    "another reason for a refused impersonation",
    {
      lab: "handler-chain",
      test: "hidden.any-road",
      seed: 5,
      file: "impersonation.ts",
      from: "forbidden(attributes, reason)",
      to: 'forbidden(attributes, reason ?? "no impersonation")',
    },
  ],
  [
    "removing nulls from a subchart's values",
    {
      lab: "helm",
      test: "hidden.values",
      file: "values.ts",
      from: /(set\(result, name, coalesceValues.*)/,
      to: "$1 if(!keepNulls&&isMap(preset)) for (const k of Object.keys(preset)) if(result[name][k]===null) delete result[name][k];",
    },
  ],
  [
    "a limit of three pods in each pass",
    {
      lab: "reconcile-loop",
      stage: "bounded",
      file: "controller.ts",
      from: "most = 10",
      to: "most = 3",
    },
  ],
  [
    "a manifest that leaves maxSurge at its default",
    {
      lab: "rolling-update",
      test: "traffic.every-size",
      file: "manifest.ts",
      from: 'maxSurge: "25%", ',
      to: "",
    },
  ],
  [
    "rounding half of an odd capacity up",
    {
      lab: "watch-cache",
      test: "hidden.any-events",
      seed: 4,
      file: "cyclic_buffer.ts",
      from: "Math.floor(this.capacity / 2)",
      to: "Math.ceil(this.capacity / 2)",
    },
  ],
  [
    "a queue that converts its items to strings",
    {
      lab: "workqueue",
      stage: "queue",
      file: "queue.ts",
      from: "add(item: T): void {",
      to: "$& item = String(item) as T;",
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
    returnEarly("scheduler", "taint-count", "taint_toleration.ts", "score", "undefined"),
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
