/** Draws the state of the EtcdCluster, of its members and of the operator's process. */
import type { Item, Tone } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { say } from "@/cluster/tools/why/words";
import type { FullState } from "@/cluster/tours/apply/picture";
import type { MemberRole } from "@/labs/operator/etcd-servers";
import type { Stop } from "../protocol";
import type { MemberState, Snapshot } from "./database";
import { memberNames } from "./outline";

const roles: Readonly<Record<MemberRole, Text>> = {
  leader: say("leader", "Leader"),
  follower: say("follower", "Follower"),
  learner: say("learner", "Learner"),
  expected: say("registered", "已登记"),
  down: say("down", "已宕机"),
};

const disks: Readonly<Record<NonNullable<MemberState["disk"]>, readonly [Text, Tone?]>> = {
  data: [say("Disk", "磁盘"), "ok"],
  empty: [say("Empty disk", "空磁盘")],
  terminating: [say("Deleted disk", "磁盘已删"), "faded"],
  "of a removed member": [say("Old disk", "旧磁盘"), "faded"],
  "another database": [say("Other data", "另一份数据"), "fail"],
};

export function drawSnapshot(snapshot: Snapshot): Stop["places"] {
  const members = memberNames.map((name) => {
    const member = snapshot.members.find((one) => one.name === name);
    return [name, member ? drawMember(member) : { tone: "faded" }];
  });
  const backups = Array.from({ length: snapshot.backups }, (_, index): Item => ({
    id: `backup:${index}`,
    label: say("Snapshot", "快照"),
    tone: "ok",
    from: "operator",
  }));
  return {
    ...Object.fromEntries(members),
    api: { items: drawObjects(snapshot) },
    backups: { items: backups },
  };
}

function drawMember({ name, role, pod, disk }: MemberState): FullState {
  const items: Item[] = [];
  if (pod) {
    const isServing = role !== undefined && role !== "down" && role !== "expected";
    const tone = pod === "Terminating" ? "faded" : isServing ? "ok" : undefined;
    items.push({ id: `pod:${name}`, label: "Pod", tone, from: "operator" });
  }
  if (disk) {
    const [label, tone] = disks[disk];
    items.push({ id: `disk:${name}`, label, tone, from: "operator" });
  }
  const note = role ? roles[role] : say("not a member", "不是成员");
  return { items, note, ...(role === "down" && { tone: "fail" }) };
}

function drawObjects({ cluster, hasService }: Snapshot): Item[] {
  const service: Item[] = hasService ? [{ label: "Service", from: "operator" }] : [];
  if (!cluster) return service;
  const { finalizers = [], deletionTimestamp } = cluster.metadata ?? {};
  const available = cluster.status?.conditions?.find(({ type }) => type === "Available");
  const items: Item[] = [
    { label: "EtcdCluster", from: "kubectl" },
    { id: "size", label: `size: ${cluster.spec.size}`, from: "kubectl" },
  ];
  if (deletionTimestamp)
    items.push({ label: say("being deleted", "正在删除"), tone: "fail", from: "kubectl" });
  if (finalizers.length > 0) items.push({ label: "finalizer", from: "operator" });
  if (available) {
    items.push({
      label: "Available",
      tone: available.status === "True" ? "ok" : "fail",
      from: "operator",
    });
  }
  return [...items, ...service];
}
