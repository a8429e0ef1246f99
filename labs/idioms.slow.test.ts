/** A correct solution may use other methods of a fake, or other built-ins, than the reference does. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { loadQuickJs } from "@/lib/grader/engine/quickjs";
import { engineCode } from "@/lib/grader/publish/engine-code";
import { gradeHere } from "@/lib/grader/publish/publish-lab";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";

/** A lab, a file of its reference, a piece of that file, and a correct replacement. */
const idioms: [lab: string, file: string, from: string, to: string][] = [
  [
    "informer",
    "backoff.ts",
    "delay * (1 + jitter * random.next())",
    "delay + random.int(0, Math.floor(delay * jitter))",
  ],
  [
    "preemption",
    "evaluator.ts",
    "this.#random.int(0, potentialNodes.length - 1)",
    "Math.floor(this.#random.next() * potentialNodes.length)",
  ],
  [
    "mvcc-store",
    "txn.ts",
    "for (const list of [success, failure]) {",
    'const chosen = compare.every((one) => this.#holds(one)) ? success : failure; for (const op of chosen) { if ("requestRange" in op) this.checkRange(op.requestRange); if ("requestPut" in op) this.checkPut(op.requestPut); } for (const list of [success, failure]) {',
  ],
  [
    "preemption",
    "executor.ts",
    "(pod) => pod.metadata?.deletionTimestamp === undefined",
    "({ metadata }) => !metadata.deletionTimestamp && !this.#podLister.get(metadata.namespace, metadata.name)?.metadata.deletionTimestamp",
  ],
  [
    "rest-client",
    "request.ts",
    "this.#resourceName,\n      ...this.#sub",
    "encodeURIComponent(this.#resourceName), ...this.#sub",
  ],
  [
    "cluster-autoscaler",
    "scale_up.ts",
    "random.pick(",
    "((tied: readonly Option[]) => tied[random.int(0, tied.length - 1)])(",
  ],
  [
    "leader-lease",
    "leader_elector.ts",
    "retryPeriod * (1 + random.next() * jitterFactor)",
    "retryPeriod * (1 + random.pick([0, 0.25, 0.5, 0.75, 1]) * jitterFactor)",
  ],
  [
    "cri-exec",
    "exec.ts",
    "const process = await",
    'if (oci.state(containerId).status !== "running") throw new Error("container not running"); const process = await',
  ],
  [
    "kubelet",
    "sync_pod.ts",
    "await runtime.runPodSandbox(sandboxConfigOf(pod, actions.attempt))",
    "(await runtime.podSandboxStatus(await runtime.runPodSandbox(sandboxConfigOf(pod, actions.attempt)))).id",
  ],
  [
    "operator",
    "status.ts",
    "api.clusters.updateStatus({ ...cluster, status })",
    'api.clusters.patch(cluster.metadata?.name ?? "", "application/merge-patch+json", { metadata: { resourceVersion: cluster.metadata?.resourceVersion }, status }, {}, "status")',
  ],
  [
    "watch-cache",
    "cacher.ts",
    'if (event.type === "ERROR") throw new StatusError(event.object);',
    'if (event.type === "ERROR") { watch.stop(); await watch.next(); throw new StatusError(event.object); }',
  ],
  [
    "fair-queuing",
    "priority_and_fairness.ts",
    'level.configuration.metadata?.name ?? ""',
    "schema.spec!.priorityLevelConfiguration.name",
  ],
  // In 1.0, localeCompare ordered texts as < does, so these solutions passed.
  ["cri", "changes.ts", "(a.path < b.path ? -1 : 1)", "a.path.localeCompare(b.path)"],
  [
    "admission-chain",
    "webhook_source.ts",
    "(a.name < b.name ? -1 : a.name > b.name ? 1 : 0)",
    "a.name.localeCompare(b.name)",
  ],
  ["helm", "execute.ts", "keys(value).sort()", "keys(value).sort((a, b) => a.localeCompare(b))"],
  ["scheduler", "fit_error.ts", ".sort(byText)", ".sort((a, b) => a.localeCompare(b))"],
];

const engineFor = await loadQuickJs(await engineCode(root));

it.each(idioms)(
  "%s accepts another idiom in %s",
  { timeout: 120_000 },
  async (id, file, from, to) => {
    const manifest = readManifest(id)!;
    const bundle = readFileSync(path.join(root, "build/labs", id, manifest.bundles.full), "utf8");
    const { solution } = labSources(path.join(root, "labs", id), manifest);
    expect(solution[file]).toContain(from);
    const files = { ...solution, [file]: solution[file]!.replace(from, () => to) };
    const { stop, tests } = await gradeHere(await engineFor(bundle), manifest, files, 1);
    expect(stop).toBeUndefined();
    expect(tests.filter(({ status }) => status !== "passed").map((test) => test.id)).toEqual([]);
  },
);
