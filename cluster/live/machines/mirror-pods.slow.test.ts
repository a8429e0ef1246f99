import { describe, expect, it } from "vitest";
import type { List, Pod } from "@reconcile/api";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

describe("the control plane's mirror pods", () => {
  const session = new Session({
    kit: readClusterBundle(),
    drain,
    nodes: 1,
    addons: ["raft", "standby"],
  });
  const run = async (line: string) => (await session.play([line])).replace(/^\$ .*\n/, "");
  const k = (args: string) => run(`kubectl -n kube-system ${args}`);

  it("are listed and selected, but not stored", async () => {
    const listed = await k("get pods --no-headers");
    expect(listed.match(/^\S+(?= +1\/1 +Running +0 )/gm)).toEqual([
      ...["cloud-controller-manager-cp1", "csi-controller-cp1", "etcd-cp1", "etcd-cp2", "etcd-cp3"],
      ...["kube-apiserver-cp1", "kube-controller-manager-cp1", "kube-controller-manager-cp2"],
      ...["kube-proxy-n1", "kube-scheduler-cp1", "kube-scheduler-cp2"],
    ]);
    expect(await k("get pods -l component=etcd --field-selector spec.nodeName=cp2 -o name")).toBe(
      "pod/etcd-cp2\n",
    );
    expect(await run("kubectl get pods")).toContain("No resources found");
    expect(session.shell.complete("kubectl logs -n kube-system kube-api")).toEqual([
      "kube-apiserver-cp1",
    ]);
    expect(session.live.stored.list("pods")).toEqual([]);
  });

  it("are paged together with the stored pods", async () => {
    await run("kubectl run a --image=web; kubectl run b --image=web");
    const pages: Pod[][] = [];
    for (let token: string | undefined = ""; token !== undefined;) {
      const url = `/api/v1/pods?limit=2&continue=${encodeURIComponent(token)}`;
      const page = JSON.parse(await run(`kubectl get --raw '${url}'`)) as List<Pod>;
      pages.push(page.items);
      token = page.metadata?.continue || undefined;
    }
    expect(pages.map(({ length }) => length)).toEqual([2, 2, 2, 2, 2, 2, 1]);
    expect(new Set(pages.flat().map(({ metadata }) => metadata?.name)).size).toBe(13);
  });

  it("are only for those who may read pods", async () => {
    expect(await k("logs etcd-cp1 --as=alice")).toContain("Forbidden");
  });

  it("show a crash in a watch, in describe and in the previous log", async () => {
    const { sim, faults } = session.live;
    sim.at(sim.now + 500, () => faults.begin({ kind: "stop", target: "kube-proxy-n1" }, 0));
    sim.at(sim.now + 1_500, () => faults.heal(() => true));
    expect(await run("timeout 3 kubectl get pods -A -l component=kube-proxy -w")).toMatch(
      /1\/1 +Running +0 .*\n.*0\/1 +Error +0 .*\n.*1\/1 +Running +1 \(/,
    );
    expect(await k("describe pod kube-proxy-n1")).toContain(
      "    Last State:     Terminated\n      Reason:       Error\n      Exit Code:    137\n      Started:      Thu, 01 Jan 2026 00:00:00 +0000\n",
    );
    expect(await k("logs kube-proxy-n1 --previous")).toMatch(
      /^I0101 00:00:00.000000 +1 kube-proxy\] Starting/,
    );
    expect(await k("logs kube-proxy-n1")).not.toContain("00:00:00.000000");
    expect(await k("logs etcd-cp1 --previous")).toContain("previous terminated container");
  });

  it("have logs that can be selected and followed", async () => {
    const leases = await k("logs -l component=kube-scheduler --tail=-1 | grep -c 'acquired lease'");
    expect(leases).toBe("1\n");
    const { sim, faults } = session.live;
    sim.at(sim.now + 500, () => faults.begin({ kind: "cut", target: "etcd-3" }, 0));
    const followed = await run("timeout 5 kubectl logs -n kube-system etcd-cp3 -f --tail=0");
    expect(followed).toMatch(/^\{"level":"info","ts":"[^"]+","msg":"became candidate at term 2"\}/);
    expect(await k("get pod etcd-cp3")).toMatch(/0\/1 +Running/);
  });

  it("come back after a deletion, which does not restart the process", async () => {
    const read =
      "get pod kube-scheduler-cp1 -o jsonpath='{.metadata.uid} {.status.containerStatuses}'";
    const [uid, status] = (await k(read)).split(" ");
    await k("delete pod kube-scheduler-cp1 --dry-run=server");
    expect(await k(read)).toContain(uid);
    expect(await k("delete pod kube-scheduler-cp1")).toContain("deleted");
    await run("sleep 2");
    expect((await k(read)).split(" ")).toEqual([expect.not.stringContaining(uid!), status]);
    expect(await k("label pod kube-scheduler-cp1 a=b")).toContain(
      "changing a mirror pod is not simulated",
    );
  });

  it("are skipped by a drain", async () => {
    const output = await run("kubectl drain n1 --force");
    expect(output).toContain("node/n1 drained");
    expect(output).not.toContain("kube-proxy");
  });

  it("leave an escaped name to the storage, which gets it decoded", async () => {
    expect(await k("logs '$POD'")).toContain('pods "$POD" not found');
    await run("kubectl create clusterrole 'a $b' --verb=get --resource=pods");
    expect(await run("kubectl get clusterrole 'a $b' -o name")).toContain("/a $b");
  });

  it("can't be read while etcd is down", async () => {
    await run("fault stop etcd");
    expect(await k("get pod etcd-cp1")).toMatch(/InternalError|Timeout|Unable to connect/);
  });
});
