import { describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { builtKit } from "@/scripts/shared/cluster/built";
import type { Replacements } from "@/cluster/live/linker/link";
import { Session } from "@/cluster/session/session";
import { swappableParts } from "../../live/swappable-parts";
import { showcases } from "./showcases";

const kit = builtKit();

/** The output that each showcase's `outcome` promises. */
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
  "server-side-apply": /replicas=3[^]*\nhello +ClusterIP[^]*AGE\nkubernetes .*\n$/,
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

function play(lab: string, replacements: Replacements = {}): Promise<string> {
  return new Session({ kit, drain, seed: 1, nodes: 3, replacements }).play(
    showcases[lab]!.commands,
  );
}

describe("a showcase", () => {
  it("exists for every part", () => {
    expect(swappableParts.filter(({ lab }) => !showcases[lab])).toEqual([]);
  });

  it.each(Object.keys(showcases))("of %s shows what it promises", async (lab) => {
    const output = await play(lab);
    expect(output).toMatch(promised[lab]!);
    expect(output).not.toMatch(/^error:/m);
  });

  it.each(swappableParts)("of $lab depends on that part's code", async ({ lab }) => {
    expect(await play(lab, { [lab]: kit.mistakes[lab]! })).not.toMatch(promised[lab]!);
  });
});
