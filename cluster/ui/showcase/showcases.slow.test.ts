import { describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readLab } from "@/lib/lab-folder/sources";
import { compileBugs, compileChangedFiles } from "@/scripts/build-tools/cluster/cluster-bundle";
import { root } from "@/scripts/shared/built-labs";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import type { Replacements } from "@/cluster/live/linker/link";
import { ActivityRecorder } from "@/cluster/session/demonstration/activity-recorder";
import { Session } from "@/cluster/session/session";
import { centralLabs } from "@/tests/first-track/track";
import { finishedFiles } from "@/lib/contract/partial-solution";
import { mistakes } from "../../live/mistakes";
import { NarrowOutput } from "../common/narrow-output";
import { centralShowcases, showcases } from "./showcases";

const kit = readClusterBundle();

/** By lab, the output that a demonstration's `outcome` promises. The lab's famous mistake breaks its file. */
const promised: Readonly<Record<string, RegExp>> = {
  "mvcc-store": /resourceVersion: "(\d+)"[^]*resourceVersion: "(?!\1")\d+"[^]*\(NotFound\)/,
  "raft-election": /true +1 [^]*connection refused[^]*true +[2-4] /,
  "raft-log": /^receipt +0/m,
  "zk-recipes": / scheduler_[^]* scheduler-2_/,
  "handler-chain": /^n3 +Ready[^]*\(Forbidden\).*"mallory"/m,
  rbac: /^yes\n.*\nno$/m,
  "fair-queuing": /GET \/version 200 in \d{3,} /,
  "admission-chain": /gpu op=Exists\n.*not-ready.*\n.*unreachable/,
  crd: /\(no change\)[^]*spec:\n {2}keep: 7\n$/,
  "watch-cache": /name.\n"kept"\n"kube-root-ca.crt"\n$/,
  "reconcile-loop": /deleted[^]*(Running[^]*){3}scaled[^]*AGE\n.*Running.*\n$/,
  "rest-client": /guestbook +3\/3/,
  informer: /crictl ps\nNODE.*\n$/,
  resync: /No resources found/,
  workqueue: /guestbook +5\/5/,
  "leader-lease": / scheduler_[^]* scheduler-2_/,
  ownership: /(Running[^]*){3}foreground\n.*deleted.*\n.*\nNo resources found/,
  "server-side-apply": /replicas=3/,
  "rolling-update": / 1 +1 +0 .*\n.* 3 +3 +3 /,
  statefulsets: /ledger-0 .*Terminating[^]*crictl ps\nNODE.*\nn\d +ledger .*\n$/,
  hpa: /guestbook +1\/1/,
  jobs: /succeeded=1 failed=1/,
  "cluster-autoscaler": /VERSION\nn4 .*\n\$[^]*burst +1\/1 +Running/,
  "gateway-api": /Hello from guestbook[^]*admin\n500 Internal Server Error\n$/,
  scheduler: /0\/3 nodes are available: 3 Insufficient cpu/,
  "scheduling-queue": /^(?!([^]*Running){4})([^]*Running){3}/,
  "scheduling-framework": /^urgent +1\/1 +Running/m,
  preemption: /Preempted\n.*Preempted by.*\n\$[^]*Pending[^]*urgent +1\/1 +Running/,
  gpus: /get pods\n.*\n((.*Running.*\n){3}(.*Pending.*\n){3}|(.*Pending.*\n){3}(.*Running.*\n){3})$/,
  "runtime-adapter": /^n\d +web /m,
  kubelet: /CrashLoopBackOff +[2-4] /,
  "node-health": /n1 +NoSchedule,NoExecute\n[^]*TAINTS\n(n\d +NoSchedule\n){3}$/,
  cri: /Exit Code: +0/,
  csi: /data +Bound[^]*database +1\/1 +Running[^]*No resources found/,
  dns: /status: NOERROR[^]*Address: 10\.96\.0\.1\n/,
  "network-policy": /timed out[^]*Hello from[^]*tcp dport 8080 accept/,
  "kube-proxy": /0\/1 +Running[^]*curl .*\n(Hello .*\n){12}$/,
};

const staleMemberLoses = /etcd-3 +false +\d\d [^]*etcd-2 +true [^]*^receipt +0/m;

/** The demonstrations of a lab's other stages, by `lab/file`: the promised output, and a mutant of that file. */
const ofStages: Readonly<Record<string, readonly [promise: RegExp, mutant: string]>> = {
  "raft-election/up_to_date.ts": [staleMemberLoses, "last-term-only"],
  "raft-election/votes.ts": [staleMemberLoses, "counts-answers"],
  "handler-chain/request_info.ts": [
    /^web +\d[^]*cannot list resource "pods"[^]*cannot get resource "pods\/log"/m,
    "subresource-in-name",
  ],
  "informer/indexer.ts": [
    /(Running[^]*){4}delete pods[^]*guestbook +5\/5/,
    "index-keeps-old-value",
  ],
  "workqueue/delaying.ts": [
    /guestbook +3\/3 +3 +0 [^]*guestbook +3\/3 +3 +3 /,
    "seconds-for-milliseconds",
  ],
  "ownership/graph.ts": [/(Running[^]*){3}No resources found/, "edges-go-with-owner"],
  "ownership/expectations.ts": [/ 5 +2 +\d [^]* 5 +5 +5 /, "waits-for-refused-pods"],
  "rolling-update/server.ts": [/Terminating[^]*Here is your report\n$/, "exits-early"],
  "server-side-apply/owners.ts": [
    /"kubectl-create"(?!.*color).*font.*\n.*"kubectl-patch".*color/,
    "update-shares",
  ],
  "server-side-apply/sync.ts": [
    /\nhello +ClusterIP[^]*hello +2\/2[^]*AGE\nservice\/kubernetes .*\n$/,
    "never-forces",
  ],
  "rolling-update/limits.ts": [/ 5 +5 +0 .*\n.* 8 +8 +8 /, "rounds-up"],
  "scheduler/taint_toleration.ts": [/(Running +n3\n.*){3}$/, "taint-score-not-reversed"],
  "kubelet/restarts.ts": [/^fails .* [2-4] \(.*\nsucceeds .*Completed +0 /m, "restarts-successes"],
  "kubelet/kubelet.ts": [/^web +1\/1 +Running +1 /m, "waits-to-be-told"],
  "cni/ranges.ts": [/^old +(\S+)\n[^]*^new +(?!\1\n)10\./m, "begins-at-last"],
  "cni/bridge.ts": [/Hello from guestbook/, "not-plugged-in"],
  "cni/host_local.ts": [/^(10\S+) .*\n(?!\1 )(10\S+) .*\n(?!\1 |\2 )10/m, "always-the-first"],
  "dns/zone.ts": [/^10\.96\.0\.1\n[^]*status: NOERROR[^]*status: NXDOMAIN/m, "no-data-is-nxdomain"],
};

/** By `lab/file`, decisions that the reference makes, and that the broken file doesn't. */
const decided: Readonly<Record<string, RegExp>> = {
  "kubelet/kubelet.ts": /changed `web`[^]*(starting a container of `web`[^]*){2}/,
  "leader-lease/leader_elector.ts": /`scheduler` stepped down[^]*`scheduler-2` started leading/,
  "reconcile-loop/reconcile.ts": /3 wanted and 2 found, .* create 1 pod[^]*3 found, .* delete 2/,
  "rolling-update/server.ts": /Closed the port, with 1 .*\nSent the response.\nExited, with 0 /,
  "informer/indexer.ts": /Found 3 pods.*\nNo longer lists[^]*Found 5 pods/,
  "informer/delta_fifo.ts": /`trainer` is missing from a new list/,
  "workqueue/delaying.ts": /delay of ([\d.]+) seconds[^]*to a worker, \1 seconds after/,
  "raft-election/up_to_date.ts": /is out of date[^]*is up to date/,
  "raft-election/votes.ts": /`pending`, with 1 vote .* 1 refusal[^]*`won`, with 2 votes/,
  "scheduler/fit.ts": /(Rejected `n\d` .*`Insufficient cpu`[^]*){3}/,
  "scheduler/taint_toleration.ts": /Rejected `n1`[^]*`n3` a taint score of 100/,
  "admission-chain/default_toleration_seconds.ts":
    /Kept .*`gpu`.*\nAdded .*not-ready.*\nAdded .*unreachable/,
  "server-side-apply/apply.ts": /`<none>` .* The result is `3`, owned by `handover`/,
};

const caughtUp = /etcd-1 +true +1 +(\d+) [^]*etcd-3 +false +1 +\1 /;
const stoppedContainer = /crictl ps\nNODE.*\n$/;
const retriedPod = /guestbook +0\/3[^]*guestbook +3\/3/;
const pendingThenRunning = /^report +0\/1 +Pending[^]*^report +1\/1 +Running/m;
const movedDatabase = /database +Running +n1\n[^]*database +Running +n2\n/;
const onlyPinned = /denied the request[^]*\npinned .*\n$/;

/** The name of a mutant, or a text of the reference and its replacement. */
type Fault = string | readonly [from: string, to: string];

/** The demonstrations whose result is in the decisions: the output, the decisions, and a fault that changes those. */
const ofDecisions: Readonly<Record<string, readonly [RegExp, RegExp, Fault]>> = {
  "mvcc-store/write_txn.ts": [
    /labeled[^]*\(Conflict\)/,
    /version 1 .* (\d+) and `modRevision` \1\.\n.*version 2 .* \1 and `modRevision` (?!\1)/,
    ["before?.created.main ?? this.revision", "this.revision"],
  ],
  "mvcc-store/store.ts": [
    /\{"color":"red"\}\n[^]*\(Expired\)[^]*\{"color":"blue"\}\n?$/,
    /as of revision \d+.*\nCompacted/,
    ["if (revision <= this.compactRevision)", "if (revision > this.compactRevision)"],
  ],
  "workqueue/rate_limiting.ts": [
    retriedPod,
    /retry 9 is due: in 1\.3 s[^]*forget \d\d failures/,
    ["this.addAfter(item, this.#rateLimiter.when(item))", "this.#rateLimiter.when(item)"],
  ],
  "workqueue/rate_limiters.ts": [
    retriedPod,
    / 5 ms after failure 1\.[^]* 10 ms after failure 2[^]* 2\.6 s after failure 10/,
    "counts-before-power",
  ],
  "informer/backoff.ts": [
    /^trainer +1\/1/m,
    /(\d ms| 1(\.\d)? s) after failure 1[^]* [3-6](\.\d)? s after failure 3/,
    ["Math.min(delay * factor, cap)", "delay"],
  ],
  "informer/reflector.ts": [
    stoppedContainer,
    /again, after .*`410 Expired`.*\n.* at version (`\d+`), which has 0 pods.*\n.*from version \1/,
    "watch-from-newest",
  ],
  "informer/process_deltas.ts": [
    stoppedContainer,
    /`store.add` and then `onAdd`[^]*`store.delete` and then `onDelete` for the tombstone/,
    "handlers-first",
  ],
  "informer/processor_listener.ts": [
    stoppedContainer,
    /`onAdd`[^]*`onUpdate`[^]*`onDelete`/,
    ["await this.#handler.onDelete(notification.oldObj);", ""],
  ],
  "scheduler/run_score.ts": [
    /^web +Running +n3/m,
    /`n2` a weighted total of \d\d .*\n.*`n3` a weighted total of 3\d\d /,
    "weights-forgotten",
  ],
  "scheduler/select_host.ts": [
    /Running +(n\d)\n.*Running +(?!\1)(n\d)\n.*Running +(?!\1|\2)/,
    /Chose (`n\d`).*\nChose (?!\1)(`n\d`).*\nChose (?!\1|\2)/,
    ["totalScore > highest", "selected === undefined"],
  ],
  "scheduler/fit_error.ts": [
    /2 Insufficient cpu[^]*Running +n1/,
    /1 node\(s\) had untolerated taint\(s\), 2 Insufficient cpu/,
    ["(counts.get(reason) ?? 0) + nodes", "nodes"],
  ],
  "scheduler/scorers.ts": [
    /^web +Running +n3/m,
    /Gave 9\d out of 100 to a node on which 100m/,
    ["(capacity - request) * maxNodeScore", "request * maxNodeScore"],
  ],
  "scheduler/topology_spread.ts": [
    /^(?=([^]*Running){2})([^]*Pending){2}/,
    /Accepted `n2`[^]*Rejected `n2`.*topology spread/,
    "spread-at-most",
  ],
  "scheduler/affinity_rules.ts": [
    /^(?=([^]*Running){3})[^]*Pending/,
    /(Rejected .*match pod anti-affinity[^]*){3}/,
    ["!satisfyPodAntiAffinity(counts, nodeInfo)", "false"],
  ],
  "scheduler/feasible_nodes.ts": [
    /^120\n([^]*Running){3}/m,
    /Checked 100 of 120 nodes, starting at (`n\d+`)[^]*starting at (?!\1)/,
    "always-from-the-first",
  ],
  "scheduling-queue/queueing_hints.ts": [
    pendingThenRunning,
    /`Node\/UpdateNodeLabel` doesn't wake `report`[^]*`AssignedPod\/Delete` wakes `report`/,
    ['strategy = "QueueAfterBackoff";', ""],
  ],
  "scheduling-queue/failure_handler.ts": [
    pendingThenRunning,
    /Freed the room of `report` on `n\d`/,
    "place-not-returned",
  ],
  "admission-chain/admission_chain.ts": [
    /"proxy","\/var\/run\/secrets/,
    /second round.*\nIn round 2, called `ServiceAccount`.*\nValidated/,
    ["if (!reinvocation.shouldReinvoke) return;", "return;"],
  ],
  "admission-chain/rules.ts": [
    /^(?![^]*not simulated)[^]*web +web,proxy/,
    /matches `CREATE pods`[^]*doesn't match `CREATE pods\/binding`/,
    "star-is-a-name",
  ],
  "admission-chain/failure_policy.ts": [
    /failed calling webhook[^]*\nsecond +1\/1/,
    /Refused .*`Fail`.*\nLet the request pass .*`Ignore`/,
    ['=== "Ignore"', '=== "Never"'],
  ],
  "admission-chain/matcher.ts": [
    /meshed,proxy\nplain +plain\n/,
    /Selected .*`meshed`.*\nSkipped .*`plain`/,
    ["selects(object) || selects(oldObject)", "true"],
  ],
  "admission-chain/webhook_client.ts": [
    onlyPinned,
    /approval of `pinned`.*\nThrew an error for `floating`/,
    ["!response.allowed", "false"],
  ],
  "admission-chain/mutating_webhook.ts": [
    /web +web,proxy/,
    /`web`, `proxy`, and asked for a second round.*\nAfter round 2/,
    "plugins-not-again",
  ],
  "admission-chain/validating_webhook.ts": [
    onlyPinned,
    /Accepted .*`pinned`.*\nRefused `floating`/,
    ["errors.length > 0", "false"],
  ],
  "cni/node_routes.ts": [/^n4 +Ready/m, /^On [^\n]*, routed [^\n]* to `n4`\.$/, "all-anew"],
  "csi/attach.ts": [
    movedDatabase,
    /Attached .*`n1`.*\nDetached .*`n1`.*\nAttached .*`n2`/,
    ["await cloud.detachDisk(volumeId, node)", ""],
  ],
  "csi/staging.ts": [
    movedDatabase,
    /`n1`, formatted.*\n.*`n1`, mounted.*\n.*`n1`, unmounted.*\n.*`n2`, mounted/,
    "always-formats",
  ],
  "csi/publishing.ts": [
    movedDatabase,
    /`n1`, mounted.*\n.*`n1`, unmounted.*\n.*`n1`, removed.*\n.*`n2`, mounted/,
    "leaves-folder",
  ],
  "kube-proxy/proxier.ts": [
    /(Hello .*\n){4}[^]*curl .*\n(Hello .*\n)\2{3}/,
    /forward to `\S+`, `\S+`, `\S+`\.[^]*forward to `\S+`\.\n.*deleted the rules/,
    ["this.#table.delete(address)", ""],
  ],
  "raft-election/hard_state.ts": [
    /true +2 [^]*true +[3-9] /,
    /`etcd-2` saved [^]*(restarted in term 2, with its vote[^]*){2}/,
    ['this.#disk.write("hardState", this.#state);', ""],
  ],
  "raft-election/election_timer.ts": [
    /connection refused[^]*true +[2-4] /,
    /of (\d+) ms, which ran out[^]*of (?!\1)\d+ ms/,
    "fixed-timeout",
  ],
  "raft-election/raft.ts": [
    /etcd-1 +false +[2-4] [^]*true/,
    /became the leader[^]*`etcd-1` stepped down/,
    "leads-on",
  ],
  "raft-log/commit.ts": [
    /^receipt +0/m,
    /Did not commit .* 1 of 3.*\nCommitted .* 2 of 3/,
    ["Math.floor(sorted.length / 2)", "0"],
  ],
  "raft-log/progress.ts": [
    caughtUp,
    /back from (\d+) to (?!\1)[^]*Raised/,
    ["this.nextIndex = this.matchIndex + 1;", ""],
  ],
  "raft-log/leader.ts": [
    caughtUp,
    /rejection from `etcd-3`.*\nSent `etcd-3` the entries/,
    ["return rejected(server, from, progress, response);", "return;"],
  ],
  "raft-log/apply.ts": [
    /^first [^]*^second /m,
    /`etcd-3` executed .*`first`.*\n`etcd-3` executed .*`second`/,
    "applies-the-newest",
  ],
  "raft-log/snapshot.ts": [
    caughtUp,
    /took a snapshot at index 1000[^]*`etcd-3` got a snapshot/,
    ["if (snapshot === null) return false;", "return false;"],
  ],
};

const demonstrations = Object.entries(showcases).flatMap(([lab, showcase]) =>
  showcase.demonstrations.map(({ file, commands, nodes = 3 }) => {
    const name = file ? `${lab}/${file}` : lab;
    const [promise, mutant] = ofStages[name] ?? [promised[lab]!, mistakes[lab]?.mutant];
    const [output = promise, decisions = decided[name], fault = mutant] = ofDecisions[name] ?? [];
    return { name, lab, file, commands, nodes, promise: output, decisions, fault };
  }),
);

type Case = (typeof demonstrations)[number];

/** No demonstration asks `why` or reads the trace, and the run is the same without them. */
const options = { kit, drain, seed: 1, nodes: 3, causes: false, tracesMessages: false } as const;

/** A heading in capitals, and its rows. */
const table = /^[A-Z]{3,} [A-Z ()-]*\n(?:[^$\n].*\n)+/gm;
const phoneColumns = 40;

async function play({ lab, file, commands, nodes }: Case, replacements: Replacements = {}) {
  const recorder = new ActivityRecorder({ lab, file });
  const session = new Session({ ...options, nodes, kit: recorder.instrument(kit), replacements });
  recorder.follow(session);
  const output = await session.play(commands);
  const { objects, decisions } = recorder.read();
  const unmarked = decisions.filter(({ drawing }) =>
    Object.values(drawing?.places ?? {}).every(({ tone }) => !tone),
  );
  const broken = decisions.filter(({ violation }) => violation);
  const texts = decisions.map(({ text }) => text.en);
  return { output, objects, unmarked, broken, decisions: texts.join("\n") };
}

async function compileBroken({ name, lab, file = "", fault = "" }: Case) {
  const sources = await readLab(root, lab);
  if (typeof fault !== "string")
    return compileChangedFiles(sources, { [file]: sources.solution[file]!.replace(...fault) });
  const bug = `${lab}/${fault}`;
  return (await compileBugs(root, [[bug, name]], [sources]))[bug] ?? [];
}

describe("a demonstration", () => {
  it.each(demonstrations)("of $name shows what it promises", async (demonstration) => {
    const { name, lab, file, promise } = demonstration;
    const { output, objects, unmarked, broken, decisions } = await play(demonstration);
    expect(broken).toEqual([]);
    expect(output).toMatch(promise);
    expect(output).not.toMatch(/^error:/m);
    for (const [text] of output.matchAll(table))
      expect(new NarrowOutput().fit(text, phoneColumns, true)).toBe(text);
    expect(objects.filter(({ rows }) => rows.length === 0)).toEqual([]);
    expect(decisions).toMatch(demonstration.decisions ?? (file ? /\S/ : /^$/));
    expect(decisions).not.toMatch(/undefined|NaN|\[object|``/);
    if (lab in centralShowcases) expect(unmarked).toEqual([]);
    if (/^ownership|admission_chain|raft\.ts/.test(name)) {
      const withoutProbe = await new Session(options).play(demonstration.commands);
      expect(withoutProbe, "A probe must not change the run").toBe(output);
    }
  });

  it.each(demonstrations.filter(({ file }) => file))(
    "of $name has another result if only that file is broken",
    async (demonstration) => {
      const { name, lab, file, promise } = demonstration;
      const modules = await compileBroken(demonstration);
      expect(modules.map(({ id }) => `${id}.ts`)).toEqual([file]);
      const { output, broken, decisions } = await play(demonstration, { [lab]: modules });
      // The finale's tests have a case for each rule.
      if (name === "raft-log/commit.ts") expect(broken[0]?.violation?.en).toContain("needs 2 of 3");
      const tones = broken.flatMap(({ drawing }) => Object.values(drawing?.places ?? {}));
      expect(tones.filter(({ tone }) => tone === "ok")).toEqual([]);
      if (!ofDecisions[name]) expect(output).not.toMatch(promise);
      if (demonstration.decisions) expect(decisions).not.toMatch(demonstration.decisions);
    },
  );

  it.each(centralLabs)(
    "of $id at the end of the first track holds for a student's files",
    async (lab) => {
      const own = finishedFiles(lab.manifest, lab.passed);
      const files = Object.fromEntries(own.map((path) => [path, lab.written[path]!]));
      const latest = demonstrations.findLast(
        (one) => one.lab === lab.id && own.includes(one.file!),
      )!;
      const modules = await compileChangedFiles(lab.sources, files);
      const { output, broken, decisions } = await play(latest, { [lab.id]: modules });
      expect(broken).toEqual([]);
      expect(output).toMatch(latest.promise);
      expect(decisions).toMatch(latest.decisions!);
    },
  );
});
