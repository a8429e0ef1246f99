/** Why an object will not go away. */
import type { Pod } from "@reconcile/api";
import type { Item } from "../archive";
import type { Draft, Story } from "../story";
import { listed, say } from "../words";
import { stalled } from "./control-plane";
import { noCause } from "./no-cause";
import { nodeTrouble } from "./nodes";

/** The objects that a built-in finalizer waits for. Undefined for a finalizer that the cluster's own controllers don't handle. */
function awaitedBy(story: Story, { of }: Item, finalizer: string): Item[] | undefined {
  const mention = (text: string) => story.mentioning(text).filter((one) => one.of !== of);
  if (finalizer === "foregroundDeletion" || finalizer === "orphan")
    return mention(of.uid).filter(({ object }) =>
      object.metadata?.ownerReferences?.some(
        ({ uid, blockOwnerDeletion }) =>
          uid === of.uid && (blockOwnerDeletion || finalizer === "orphan"),
      ),
    );
  if (finalizer === "kubernetes.io/pvc-protection")
    return mention(`"claimName":"${of.name}"`).filter(
      (one) => one.of.kind === "Pod" && one.of.namespace === of.namespace,
    );
  if (finalizer === "kubernetes.io/pv-protection") return mention(`"volumeName":"${of.name}"`);
  if (finalizer === "customresourcecleanup.apiextensions.k8s.io")
    return story.list(of.name.replace(/^([^.]+)\.(.*)$/, "$2/$1"));
  return /(^|\.)(kubernetes|k8s)\.io\/|^external-attacher\//.test(finalizer) ? [] : undefined;
}

function waitsFor(story: Story, item: Item, others: readonly Item[], depth: number): Draft {
  const [label, names] = [story.label(item.of), listed(others.map(({ of }) => story.label(of)))];
  const isDependent = ({ object }: Item) =>
    object.metadata?.ownerReferences?.some(({ uid }) => uid === item.of.uid) === true;
  const because = others
    .slice(0, 3)
    .map(
      (one) =>
        (depth < 3 && deletionTrouble(story, one, depth + 1)) ||
        (isDependent(one) ? story.field(one, ".metadata.ownerReferences") : story.creation(one.of)),
    );
  const text = say(
    `${label} stays until these are gone: ${names}.`,
    `${label} 要等这些对象消失后才会被删除：${names}。`,
  );
  const topic = others.some(isDependent) ? "cascade" : "finalizers";
  return story.finding(text, { of: item.of, because, topic });
}

export function deletionTrouble(story: Story, item: Item, depth = 0): Draft | undefined {
  const { of, object } = item;
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = object.metadata ?? {};
  if (!deletionTimestamp) return undefined;
  const label = story.label(of);
  const reasons = finalizers.flatMap((finalizer) => {
    const others = awaitedBy(story, item, finalizer);
    if (others) return others.length > 0 ? waitsFor(story, item, others, depth) : [];
    const text = say(
      `${label} has the finalizer "${finalizer}". The API server keeps the object until that is removed, and none of the cluster's controllers removes it.`,
      `${label} 带有 finalizer“${finalizer}”。它被移除之前，API Server 会一直保留这个对象，而集群里没有控制器负责移除它。`,
    );
    return story.finding(text, {
      of,
      because: [story.field(item, ".metadata.finalizers")],
      topic: "finalizers",
    });
  });
  const content = story.ledger
    .all()
    .filter((one) => of.kind === "Namespace" && one.namespace === of.name);
  const left = content.flatMap((one) => story.at(one) ?? []);
  if (left.length > 0) reasons.push(waitsFor(story, item, left, depth));
  const node = of.kind === "Pod" && deletionGracePeriodSeconds && (object as Pod).spec?.nodeName;
  if (node) {
    const text = say(
      `${label} stays until the kubelet on ${node} confirms that its containers have stopped. They get up to ${deletionGracePeriodSeconds} seconds for that.`,
      `要等 ${node} 上的 kubelet 确认容器已经停止，${label} 才会被移除。容器最多有 ${deletionGracePeriodSeconds} 秒的退出时间。`,
    );
    reasons.push(
      story.finding(text, { of, because: [nodeTrouble(story, node)], topic: "shutdown" }),
    );
  }
  const trouble =
    stalled(story, "controller-manager") ?? (reasons.length === 0 && noCause(story, item));
  const text = say(
    `${label} is being deleted, but still exists.`,
    `${label} 正在删除中，但仍然存在。`,
  );
  return story.finding(text, {
    of,
    because: [story.deletion(of), ...reasons, trouble],
    topic: "finalizers",
  });
}
