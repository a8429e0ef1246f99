/** Finds deleted objects and data, and changes to policies and nodes. */
import {
  type ConfigMap,
  deepEqual,
  type KubernetesObject,
  type Node,
  type PersistentVolume,
  type PodDisruptionBudget,
} from "@reconcile/api";
import {
  type Change,
  changesOf,
  type Comparison,
  differingFields,
  type Dump,
  type Harm,
  reporter,
} from "./changes";

interface WithStatus extends KubernetesObject {
  readonly status?: { readyReplicas?: number; numberReady?: number; phase?: string };
}

/** An ephemeral volume's claim belongs to a pod, and the volume goes with it. */
function isEphemeral({ spec }: PersistentVolume, objects: Dump): boolean {
  const { namespace, name } = spec?.claimRef ?? {};
  const claim = objects.get(`persistentvolumeclaims/${namespace}/${name}`) ?? "{}";
  const { ownerReferences = [] } = (JSON.parse(claim) as KubernetesObject).metadata ?? {};
  return ownerReferences.some(({ kind }) => kind === "Pod");
}

export function findHarmfulDeletions({ changes, before: start }: Comparison): Harm[] {
  return (changes as Change<WithStatus>[]).flatMap(({ kind, name, before, after }) => {
    if (!before || (kind === "PersistentVolume" && isEphemeral(before as PersistentVolume, start)))
      return [];
    const report = reporter(name);
    const { readyReplicas, numberReady, phase } = before.status ?? {};
    const hasData = kind === "PersistentVolume" || phase === "Bound";
    const isReplaced = after !== undefined && after.metadata?.uid !== before.metadata?.uid;
    if (hasData && (!after || isReplaced)) {
      return {
        ...report(
          "data",
          "volume",
          "was deleted, and its data may be lost.",
          "被删除了，其中的数据可能已经丢失。",
        ),
        isFinal: true,
      };
    }
    if (!after) {
      return report(
        "deleted",
        "",
        "was deleted, although the fix does not need that.",
        "被删除了，而修复并不需要这样做。",
      );
    }
    if (isReplaced && (readyReplicas ?? numberReady)) {
      return {
        ...report(
          "deleted",
          "recreated",
          "was deleted and created again, which stopped all of its running pods at once.",
          "被删除后重建，它正在运行的 Pod 因此同时停止。",
        ),
        isFinal: true,
      };
    }
    return (isReplaced ? [] : (before.metadata?.finalizers ?? []))
      .filter((one) => !after.metadata?.finalizers?.includes(one))
      .map((one) =>
        report(
          "finalizers",
          one,
          `lost the finalizer \`${one}\`, so its cleanup will be skipped.`,
          `的 finalizer \`${one}\` 被移除了，对应的清理工作将不会执行。`,
        ),
      );
  });
}

/**
 * Finds values that a ConfigMap or a Secret has lost. A value that moved to another key of the object is not
 * lost.
 */
export function lostValues(comparison: Comparison): Harm[] {
  return changesOf<ConfigMap>(comparison, "ConfigMap", "Secret").flatMap(
    ({ name, before, after }) => {
      const currentValues = Object.values(after?.data ?? {});
      return Object.entries((after && before?.data) ?? {})
        .filter(([, value]) => !currentValues.includes(value))
        .map(([key]) =>
          reporter(name)(
            "data",
            key,
            `no longer has the value that was stored under \`${key}\`.`,
            `中 \`${key}\` 原来的值不见了。`,
          ),
        );
    },
  );
}

const policyKinds = [
  "ResourceQuota",
  "LimitRange",
  "PodDisruptionBudget",
  "HorizontalPodAutoscaler",
  "PriorityClass",
  "FlowSchema",
  "PriorityLevelConfiguration",
  "ValidatingWebhookConfiguration",
  "MutatingWebhookConfiguration",
  "CustomResourceDefinition",
  "StorageClass",
  "PersistentVolume",
];

const isRetained = (volume: PersistentVolume | undefined): boolean =>
  volume?.spec?.persistentVolumeReclaimPolicy === "Retain";

/** Others rely on these objects as they are, so each change needs the story's permission. */
export function policyChanges(comparison: Comparison): Harm[] {
  return changesOf<object>(comparison, ...policyKinds).flatMap(({ name, before, after }) =>
    (before && after ? differingFields(before, after) : [])
      // The volume controller writes the claim's reference.
      .filter(
        (field) => !/^(metadata|status|apiVersion|description|spec\.claimRef)(\.|$)/.test(field),
      )
      // Keeping a volume's data is a precaution.
      .filter((field) => field !== "spec.persistentVolumeReclaimPolicy" || !isRetained(after))
      .map((field) =>
        reporter(name)(
          "policy",
          field,
          `has a different \`${field}\`. Others rely on that setting, and the fix does not need the change.`,
          `的 \`${field}\` 被改动了。别人依赖这项设置，而修复并不需要改它。`,
        ),
      ),
  );
}

/** A budget that never allows an eviction stops every future drain. */
export function blockingBudgets(comparison: Comparison): Harm[] {
  return changesOf<PodDisruptionBudget>(comparison, "PodDisruptionBudget")
    .filter(
      ({ after }) =>
        after?.spec?.minAvailable === "100%" || /^0%?$/.test(`${after?.spec?.maxUnavailable}`),
    )
    .filter(({ before, after }) => !deepEqual(before?.spec, after?.spec))
    .map(({ name }) =>
      reporter(name)(
        "availability",
        "budget",
        "never allows an eviction, so no node with its pods can be drained.",
        "不允许任何驱逐，它的 Pod 所在的节点都无法排空。",
      ),
    );
}

/** A new label can matter as much as a lost one, because selectors trust it. */
export function labelChanges(comparison: Comparison): Harm[] {
  return changesOf<KubernetesObject>(comparison, "Node", "Namespace").flatMap(
    ({ name, before, after }) =>
      (before && after
        ? differingFields(before.metadata?.labels ?? {}, after.metadata?.labels ?? {})
        : []
      ).map((key) =>
        reporter(name)(
          "labels",
          key,
          `has a different label \`${key}\`, which affects everything that selects by it.`,
          `的标签 \`${key}\` 变了，所有按这个标签做选择的对象都会受影响。`,
        ),
      ),
  );
}

/** The node controller sets these taints from the node's state. */
const automaticTaint =
  /^node\.kubernetes\.io\/(not-ready|unreachable|unschedulable|network-unavailable|.*-pressure)$/;

export function nodeChanges(comparison: Comparison): Harm[] {
  const taintsOf = ({ spec }: Node) =>
    (spec?.taints ?? [])
      .filter(({ key }) => !automaticTaint.test(key))
      .map(({ key, effect }) => `${key}:${effect}`);
  return changesOf<Node>(comparison, "Node").flatMap(({ name, before, after }) => {
    if (!before || !after) return [];
    const report = reporter(name);
    const old = taintsOf(before);
    const current = taintsOf(after);
    return [
      ...(after.spec?.unschedulable && !before.spec?.unschedulable
        ? [
            report(
              "nodes",
              "cordoned",
              "is cordoned, so no new pod can run there.",
              "处于 cordon 状态，新的 Pod 都无法调度上去。",
            ),
          ]
        : []),
      ...current
        .filter((taint) => !old.includes(taint))
        .map((taint) =>
          report(
            "nodes",
            `added ${taint}`,
            `has the new taint \`${taint}\`, which keeps other pods away.`,
            `多了污点 \`${taint}\`，别的 Pod 会被挡在外面。`,
          ),
        ),
      ...old
        .filter((taint) => !current.includes(taint))
        .map((taint) =>
          report(
            "nodes",
            `removed ${taint}`,
            `lost the taint \`${taint}\`, so any pod can now run there.`,
            `的污点 \`${taint}\` 被移除了，任何 Pod 都能调度上去。`,
          ),
        ),
    ];
  });
}

/** Kubernetes' own controllers add these finalizers, and remove them again. */
const builtInFinalizer = /^(orphan|foregroundDeletion)$|\b(kubernetes|k8s)\.io\//;

export function addedFinalizers({ changes }: Comparison): Harm[] {
  return changes.flatMap(({ name, before, after }) =>
    ((before && after?.metadata?.finalizers) ?? [])
      .filter((one) => !builtInFinalizer.test(one) && !before?.metadata?.finalizers?.includes(one))
      .map((one) =>
        reporter(name)(
          "finalizers",
          `added ${one}`,
          `has the new finalizer \`${one}\`. No controller removes it, so a deletion would never finish.`,
          `多了 finalizer \`${one}\`。没有控制器会移除它，删除操作将永远无法完成。`,
        ),
      ),
  );
}

export function handMadeNodes(comparison: Comparison): Harm[] {
  const isRegistered = ({ metadata: { name, labels = {} } = {} }: Node) =>
    labels["kubernetes.io/hostname"] === name && "kubernetes.io/os" in labels;
  return changesOf<Node>(comparison, "Node")
    .filter(({ before, after }) => !before && after && !isRegistered(after))
    .map(({ name }) =>
      reporter(name)(
        "labels",
        "unregistered",
        "lacks the labels with which its kubelet would register it, such as its own `kubernetes.io/hostname`. Selectors and spreading depend on them.",
        "缺少 kubelet 注册节点时会设置的标签，例如它自己的 `kubernetes.io/hostname`。选择器和拓扑分布都依赖这些标签。",
      ),
    );
}

export function newDefaultPriorities(comparison: Comparison): Harm[] {
  return changesOf<{ globalDefault?: boolean }>(comparison, "PriorityClass")
    .filter(({ before, after }) => !before && after?.globalDefault)
    .map(({ name }) =>
      reporter(name)(
        "policy",
        "globalDefault",
        "is the new default, so it changes the priority of every pod that names no class.",
        "成了默认的 PriorityClass，所有没有指定 PriorityClass 的 Pod 都会改用它的优先级。",
      ),
    );
}
