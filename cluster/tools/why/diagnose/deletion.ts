/** Why an object will not go away. */
import type { Pod } from "@reconcile/api";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatNames, say } from "../words";
import { explainStall } from "./control-plane";
import { noCause } from "./no-cause";
import { diagnoseNode } from "./nodes";

/** The objects that a built-in finalizer waits for. Undefined for a finalizer that the cluster's own controllers don't handle. */
function awaitedBy(
  builder: ExplanationBuilder,
  { tracked }: ObjectSnapshot,
  finalizer: string,
): ObjectSnapshot[] | undefined {
  const othersMentioning = (text: string) =>
    builder.mentioning(text).filter((one) => one.tracked !== tracked);
  if (finalizer === "foregroundDeletion" || finalizer === "orphan") {
    return othersMentioning(tracked.uid).filter(({ object }) =>
      object.metadata?.ownerReferences?.some(
        ({ uid, blockOwnerDeletion }) =>
          uid === tracked.uid && (blockOwnerDeletion || finalizer === "orphan"),
      ),
    );
  }
  if (finalizer === "kubernetes.io/pvc-protection") {
    return othersMentioning(`"claimName":"${tracked.name}"`).filter(
      (one) => one.tracked.kind === "Pod" && one.tracked.namespace === tracked.namespace,
    );
  }
  if (finalizer === "kubernetes.io/pv-protection")
    return othersMentioning(`"volumeName":"${tracked.name}"`);
  if (finalizer === "customresourcecleanup.apiextensions.k8s.io")
    // The definition `widgets.example.com` has its objects under `example.com/widgets`.
    return builder.list(tracked.name.replace(/^([^.]+)\.(.*)$/, "$2/$1"));
  return /(^|\.)(kubernetes|k8s)\.io\/|^external-attacher\//.test(finalizer) ? [] : undefined;
}

function explainWait(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
  others: readonly ObjectSnapshot[],
  depth: number,
): PendingStep {
  const label = builder.label(item.tracked);
  const names = formatNames(others.map(({ tracked }) => builder.label(tracked)));
  const isDependent = ({ object }: ObjectSnapshot) =>
    object.metadata?.ownerReferences?.some(({ uid }) => uid === item.tracked.uid) === true;
  const because = others
    .slice(0, 3)
    .map(
      (one) =>
        (depth < 3 && diagnoseDeletion(builder, one, depth + 1)) ||
        (isDependent(one)
          ? builder.field(one, ".metadata.ownerReferences")
          : builder.creation(one.tracked)),
    );
  const text = say(
    `${label} stays until these are gone: ${names}.`,
    `${label} 要等这些对象消失后才会被删除：${names}。`,
  );
  const topic = others.some(isDependent) ? "cascade" : "finalizers";
  return builder.finding(text, { tracked: item.tracked, because, topic });
}

export function diagnoseDeletion(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
  depth = 0,
): PendingStep | undefined {
  const { tracked, object } = item;
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = object.metadata ?? {};
  if (!deletionTimestamp) return undefined;
  const label = builder.label(tracked);
  const reasons = finalizers.flatMap((finalizer) => {
    const others = awaitedBy(builder, item, finalizer);
    if (others) return others.length > 0 ? explainWait(builder, item, others, depth) : [];
    const text = say(
      `${label} has the finalizer "${finalizer}". The API server keeps the object until that is removed, and none of the cluster's controllers removes it.`,
      `${label} 带有 finalizer“${finalizer}”。它被移除之前，API Server 会一直保留这个对象，而集群里没有控制器负责移除它。`,
    );
    return builder.finding(text, {
      tracked,
      because: [builder.field(item, ".metadata.finalizers")],
      topic: "finalizers",
    });
  });
  const content = builder.ledger
    .all()
    .filter((one) => tracked.kind === "Namespace" && one.namespace === tracked.name);
  const remaining = content.flatMap((one) => builder.at(one) ?? []);
  if (remaining.length > 0) reasons.push(explainWait(builder, item, remaining, depth));
  const node =
    tracked.kind === "Pod" && deletionGracePeriodSeconds && (object as Pod).spec?.nodeName;
  if (node) {
    const text = say(
      `${label} stays until the kubelet on ${node} confirms that its containers have stopped. They get up to ${deletionGracePeriodSeconds} seconds for that.`,
      `要等 ${node} 上的 kubelet 确认容器已经停止，${label} 才会被移除。容器最多有 ${deletionGracePeriodSeconds} 秒的退出时间。`,
    );
    reasons.push(
      builder.finding(text, { tracked, because: [diagnoseNode(builder, node)], topic: "shutdown" }),
    );
  }
  const problem =
    explainStall(builder, "controller-manager") ?? (reasons.length === 0 && noCause(builder, item));
  const text = say(
    `${label} is being deleted, but still exists.`,
    `${label} 正在删除中，但仍然存在。`,
  );
  return builder.finding(text, {
    tracked,
    because: [builder.deletion(tracked), ...reasons, problem],
    topic: "finalizers",
  });
}
