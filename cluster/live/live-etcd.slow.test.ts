import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compile } from "@/lib/grader/compile";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle, builtLabs } from "@/scripts/shared/cluster/built";
import { mistakes } from "./mistakes";
import { Session } from "@/cluster/session/session";
import { snapshotOf } from "./snapshot";

const kit = readClusterBundle();

/** The election lab's second solution, which shares no field with the reference. */
function alternativeElection() {
  const folder = "labs/raft-election/alternative";
  const lab = builtLabs()["raft-election"]!;
  const files = readdirSync(folder).map((name) => [
    name,
    readFileSync(`${folder}/${name}`, "utf8"),
  ]);
  const { modules } = compile(Object.fromEntries(files), lab);
  return modules.filter(({ path }) => !(path in lab.starter));
}

describe("etcd's members, on a student's election", () => {
  const replacements = { "raft-election": alternativeElection() };
  const session = new Session({ kit, drain, nodes: 1, replacements });
  const members = () => snapshotOf(session.live).etcdMembers.map(({ raft }) => raft);
  const roles = () => members().map((raft) => raft?.role);

  it("have a leader from the first term on", async () => {
    expect(replacements["raft-election"]).toHaveLength(6);
    const status = await session.play(["etcdctl endpoint status"]);
    expect(status).toMatch(/^etcd-1 +true +1 .*\netcd-2 +false +1 .*\netcd-3 +false +1 /m);
  });

  it("elect another when it is cut off, and keep committing", async () => {
    await session.play(["fault cut etcd-leader", "sleep 5"]);
    expect(await session.play(["kubectl create configmap kept"])).toContain("kept created");
    expect(roles()[0]).toBe("deposed");
    expect(roles().sort()).toEqual(["deposed", "follower", "leader"]);
    expect(await session.play(["etcdctl endpoint health --cluster"])).toMatch(
      /etcd-1 is unhealthy.*\netcd-2 is healthy.*\netcd-3 is healthy.*\nError: unhealthy cluster/,
    );
  });

  it("commit nothing without a majority", async () => {
    await session.play(["fault cut etcd-leader", "sleep 1"]);
    const commits = () => members().map((raft) => raft?.commitIndex);
    const before = commits();
    expect(await session.play(["kubectl create configmap lost"])).toContain("request timed out");
    expect(commits()).toEqual(before);
    expect(roles()).toContain("candidate");
    expect(await session.play(["etcdctl endpoint health"])).not.toContain("is healthy");
    expect(await session.play(["etcdctl member list -w table"])).toMatch(
      /(started +etcd-\d.*\n){3}/,
    );
  });

  it("make kubectl give up after its --request-timeout", async () => {
    const start = session.live.sim.now;
    expect(await session.play(["kubectl create configmap late --request-timeout=2s"])).toContain(
      "Client.Timeout exceeded",
    );
    expect(session.live.sim.now - start).toBeLessThan(3000);
  });

  it("catch up when the network heals", async () => {
    const { commitIndex } = members()[0]!;
    await session.play(["fault heal etcd", "sleep 8"]);
    expect(roles().sort()).toEqual(["follower", "follower", "leader"]);
    const commits = members().map((raft) => raft!.commitIndex);
    expect(Math.min(...commits)).toBeGreaterThan(commitIndex);
    expect(await session.play(["kubectl get configmaps -o name"])).toContain("configmap/kept");
  });

  it("are not drawn as leaders while they are down, and keep their data", async () => {
    expect(await session.play(["fault stop etcd", "etcdctl endpoint status"])).toMatch(
      /(connection refused[^]*){3}/,
    );
    expect(members()).toEqual([undefined, undefined, undefined]);
    expect(await session.play(["fault cut etcd-leader"])).toContain("etcd has no leader");
    await session.play(["fault heal etcd", "sleep 5"]);
    expect(await session.play(["kubectl get configmap kept -o name"])).toContain("configmap/kept");
    expect(await session.play(["journal etcd"])).toMatch(/etcd-\d: info became leader at term/);
  });

  it("keep their leader on slow disks", async () => {
    const before = members()[0]?.term;
    const output = await session.play([
      "fault slow-disk",
      "sleep 5",
      "kubectl create configmap slow",
    ]);
    expect(output).toContain("slow created");
    expect(members()[0]?.term).toBe(before);
  });
});

it.each(["raft-election", "raft-log"])("shows the famous mistake of %s", async (lab) => {
  const { demo, symptom } = mistakes[lab]!;
  const replacements = { [lab]: kit.mistakes[lab]! };
  expect(await new Session({ kit, drain, nodes: 1, replacements }).play(demo)).toMatch(symptom);
});

it("doesn't draw a crashed scheduler as the leader", async () => {
  const session = new Session({ kit, drain, nodes: 1 });
  await session.tick(0);
  const leaders = () =>
    snapshotOf(session.live).processes.filter(({ name, leads }) => leads && /^sched/.test(name));
  await session.play([`fault stop ${leaders()[0]!.name}`]);
  expect(leaders()).toEqual([]);
  await session.play(["fault heal"]);
  expect(leaders()).toEqual([]);
  await session.play(["sleep 25"]);
  expect(leaders()).toHaveLength(1);
});
