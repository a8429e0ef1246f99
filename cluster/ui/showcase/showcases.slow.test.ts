import { describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readLab } from "@/lib/lab-folder/sources";
import { compileBugs } from "@/scripts/build-tools/cluster/kit";
import { root } from "@/scripts/shared/built-labs";
import { builtKit } from "@/scripts/shared/cluster/built";
import type { Replacements } from "@/cluster/live/linker/link";
import { ActivityRecorder } from "@/cluster/session/demonstration/activity-recorder";
import { Session } from "@/cluster/session/session";
import { mistakes } from "../../live/mistakes";
import { showcases } from "./showcases";

const kit = builtKit();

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
  "reconcile-loop": /deleted[^]*(Running.* 1\ds\n.*){2}Running.* \ds\n$/,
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
  cni: /^(?![^]*refused)[^]*Hello .* on (n\d)[^]*Hello .* on (?!\1)/,
  csi: /data +Bound[^]*database +1\/1 +Running/,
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
  "dns/zone.ts": [/^10\.96\.0\.1\n[^]*status: NOERROR[^]*status: NXDOMAIN/m, "no-data-is-nxdomain"],
};

const demonstrations = Object.entries(showcases).flatMap(([lab, showcase]) =>
  showcase.demonstrations.map(({ file, commands }) => {
    const name = file ? `${lab}/${file}` : lab;
    const [promise, mutant] = ofStages[name] ?? [promised[lab]!, mistakes[lab]?.mutant];
    return { name, lab, file, commands, promise, mutant };
  }),
);

/** By `lab/file`, decisions that the reference makes, and that the broken file doesn't. */
const decided: Readonly<Record<string, RegExp>> = {
  "informer/indexer.ts": /Found 3 pods.*\nNo longer lists[^]*Found 5 pods/,
  "informer/delta_fifo.ts": /`trainer` is missing from a new list/,
  "workqueue/delaying.ts": /delay of ([\d.]+) seconds[^]*to a worker, \1 seconds after/,
  "raft-election/up_to_date.ts": /is out of date[^]*is up to date/,
  "raft-election/votes.ts": /`pending`, with 1 vote .* 1 refusal[^]*`won`, with 2 votes/,
  "scheduler/fit.ts": /(Rejected `n\d` .*`Insufficient cpu`[^]*){3}/,
  "scheduler/taint_toleration.ts": /Rejected `n1`[^]*`n3` a score of 100/,
  "admission-chain/default_toleration_seconds.ts":
    /Kept .*`gpu`.*\nAdded .*not-ready.*\nAdded .*unreachable/,
  "server-side-apply/apply.ts": /`<none>` .* The result is `3`, owned by `handover`/,
};

const options = { kit, drain, seed: 1, nodes: 3 };

async function play(
  { lab, file, commands }: (typeof demonstrations)[number],
  replacements: Replacements = {},
) {
  const recorder = new ActivityRecorder({ lab, file });
  const session = new Session({ ...options, kit: recorder.instrument(kit), replacements });
  recorder.follow(session);
  const output = await session.play(commands);
  const { objects, decisions } = recorder.read();
  return { output, objects, decisions: decisions.map(({ text }) => text.en).join("\n") };
}

describe("a demonstration", () => {
  it.each(demonstrations)("of $name shows what it promises", async (demonstration) => {
    const { name, file, promise } = demonstration;
    const { output, objects, decisions } = await play(demonstration);
    expect(output).toMatch(promise);
    expect(output).not.toMatch(/^error:/m);
    expect(objects.filter(({ rows }) => rows.length === 0)).toEqual([]);
    expect(decisions).toMatch(decided[name] ?? (file ? /\S/ : /^$/));
    expect(decisions).not.toMatch(/undefined|NaN|\[object/);
  });

  it.each(demonstrations.filter(({ lab }) => lab === "ownership"))(
    "of $name runs the same without its probe",
    async (demonstration) => {
      const { output } = await play(demonstration);
      expect(await new Session(options).play(demonstration.commands)).toBe(output);
    },
  );

  it.each(demonstrations.filter(({ file }) => file))(
    "of $name has another result if only that file is broken",
    async (demonstration) => {
      const { name, lab, file, promise, mutant } = demonstration;
      const bug = `${lab}/${mutant}`;
      const { [bug]: broken = [] } = await compileBugs([[bug, name]], [await readLab(root, lab)]);
      expect(broken.map(({ id }) => `${id}.ts`)).toEqual([file]);
      const { output, decisions } = await play(demonstration, { [lab]: broken });
      expect(output).not.toMatch(promise);
      if (decided[name]) expect(decisions).not.toMatch(decided[name]);
    },
  );
});
