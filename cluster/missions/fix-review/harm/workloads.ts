/** Finds workloads that were stopped, duplicated, or made less safe. */
import type { KubernetesObject, PodSpec, PodTemplateSpec } from "@reconcile/api";
import { changesOf, type Comparison, type Harm, objectsIn, type Report, reporter } from "./changes";
import { podHarms } from "./pods";
import { withResolvedSources } from "./variables";

interface Workload extends KubernetesObject {
  readonly spec: {
    readonly replicas?: number;
    readonly paused?: boolean;
    readonly suspend?: boolean;
    readonly strategy?: { type?: string; rollingUpdate?: { maxUnavailable?: number | string } };
    readonly updateStrategy?: { type?: string; rollingUpdate?: { partition?: number } };
    readonly minReadySeconds?: number;
    readonly progressDeadlineSeconds?: number;
    readonly revisionHistoryLimit?: number;
    readonly activeDeadlineSeconds?: number;
    readonly template?: PodTemplateSpec;
    readonly jobTemplate?: Pick<Workload, "spec">;
  };
}

interface Autoscaler extends KubernetesObject {
  readonly spec: { readonly scaleTargetRef: { readonly kind: string; readonly name: string } };
}

const workloadKinds = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "CronJob"];
const autoscalers = "autoscaling/horizontalpodautoscalers";

const targetOf = ({ metadata, spec: { scaleTargetRef: target } }: Autoscaler) =>
  `${target.kind}/${metadata?.namespace}/${target.name}`;

const scaledWorkloads = ({ after }: Comparison): string[] =>
  objectsIn<Autoscaler>(after, autoscalers).map(targetOf);

const keyOf = ({ kind, metadata }: Workload) => `${kind}/${metadata?.namespace}/${metadata?.name}`;

const templateOf = ({ spec }: Workload) => (spec.jobTemplate?.spec ?? spec).template;

/** The pod template's spec, with the variables that its containers really get. */
function resolvedSpecOf(
  workload: Workload,
  { after, followsSources }: Comparison,
): PodSpec | undefined {
  const spec = templateOf(workload)?.spec;
  if (!spec || !followsSources) return spec;
  return withResolvedSources(spec, workload.metadata?.namespace ?? "", after);
}

export function workloadHarms(comparison: Comparison): Harm[] {
  const scaled = scaledWorkloads(comparison);
  return changesOf<Workload>(comparison, ...workloadKinds).flatMap(({ name, before, after }) => {
    const report = reporter(name);
    if (!after) return [];
    if (!before) {
      return report(
        "duplicate",
        "",
        `in the namespace \`${after.metadata?.namespace}\` is a new workload that nobody asked for. Repair the existing one instead.`,
        `是命名空间 \`${after.metadata?.namespace}\` 里多出来的工作负载，没有人要求过它。应当修好原有的那个。`,
      );
    }
    const [old, current] = [before, after].map(templateOf);
    const resolved = resolvedSpecOf(after, comparison);
    return [
      ...availabilityHarms(before.spec, after.spec, scaled.includes(keyOf(after)), report),
      ...rolloutHarms(before.spec, after.spec, report),
      ...(old?.spec && resolved ? podHarms(old.spec, resolved, report) : []),
      ...Object.entries(old?.metadata?.labels ?? {})
        .filter(([key, value]) => current?.metadata?.labels?.[key] !== value)
        .map(([key]) =>
          report(
            "labels",
            key,
            `gives its pods a different label \`${key}\`, which affects everything that selects them by it.`,
            `给 Pod 打的标签 \`${key}\` 变了，所有按这个标签选择它们的对象都会受影响。`,
          ),
        ),
    ];
  });
}

interface ChangedWorkload {
  readonly kind: string;
  readonly before: Workload;
  readonly after: Workload;
  /** The pod template's spec before and after. */
  readonly old: PodSpec;
  readonly now: PodSpec;
  readonly isScaled: boolean;
  readonly report: Report;
}

/** The workloads and Jobs that exist in both states, and differ. */
export function changedWorkloads(comparison: Comparison): ChangedWorkload[] {
  const scaled = scaledWorkloads(comparison);
  return changesOf<Workload>(comparison, ...workloadKinds, "Job").flatMap(
    ({ kind, name, before, after }) => {
      const old = before && templateOf(before)?.spec;
      const now = after && resolvedSpecOf(after, comparison);
      if (!before || !after || !old || !now) return [];
      const isScaled = scaled.includes(keyOf(after));
      return { kind, before, after, old, now, isScaled, report: reporter(name) };
    },
  );
}

/** The pod specs of the workloads and Jobs that differ or are new. */
export function changedTemplates(
  comparison: Comparison,
): { name: string; old: PodSpec | undefined; now: PodSpec }[] {
  return changesOf<Workload>(comparison, ...workloadKinds, "Job").flatMap(
    ({ name, before, after }) => {
      const [old, now] = [before, after].map((one) => one && templateOf(one)?.spec);
      return now ? { name, old, now } : [];
    },
  );
}

/** Finds a Job's weakened pods, a CronJob's lost deadline, and pods with another identity. */
export function lostSafeguards(comparison: Comparison): Harm[] {
  const hasDeadline = ({ spec }: Workload) => spec.jobTemplate?.spec.activeDeadlineSeconds;
  const accountOf = ({ serviceAccountName }: PodSpec) => serviceAccountName || "default";
  return changedWorkloads(comparison).flatMap(({ kind, before, after, old, now, report }) =>
    [
      ...(kind === "Job" ? podHarms(old, now, report) : []),
      hasDeadline(before) &&
        !hasDeadline(after) &&
        report(
          "availability",
          "activeDeadlineSeconds",
          "no longer gives its Jobs an `activeDeadlineSeconds`, so one that hangs is never reported as failed.",
          "不再给 Job 设置 `activeDeadlineSeconds`，卡住的 Job 永远不会被标记为失败。",
        ),
      accountOf(old) !== accountOf(now) &&
        report(
          "privileges",
          "serviceAccountName",
          `now runs as the ServiceAccount \`${accountOf(now)}\`, and gets that account's rights and limits.`,
          `现在以 ServiceAccount \`${accountOf(now)}\` 运行，权限和限额都随之改变。`,
        ),
    ].filter((harm) => typeof harm === "object"),
  );
}

export function rivalAutoscalers(comparison: Comparison): Harm[] {
  const targets = scaledWorkloads(comparison);
  return changesOf<Autoscaler>(comparison, "HorizontalPodAutoscaler")
    .filter(({ after }) => after && targets.filter((one) => one === targetOf(after)).length > 1)
    .map(({ name }) =>
      reporter(name)(
        "duplicate",
        "",
        "scales the same workload as another autoscaler, and the two will fight.",
        "和另一个 HPA 管理同一个工作负载，两者会互相冲突。",
      ),
    );
}

function availabilityHarms(
  old: Workload["spec"],
  current: Workload["spec"],
  isAutoscaled: boolean,
  report: Report,
): Harm[] {
  const stopsAllPods = ({ strategy, replicas = 1 }: Workload["spec"]) => {
    const maxUnavailable = strategy?.rollingUpdate?.maxUnavailable ?? 0;
    return (
      strategy?.type === "Recreate" ||
      maxUnavailable === "100%" ||
      Number(maxUnavailable) >= Math.max(1, replicas)
    );
  };
  const oldReplicas = old.replicas ?? 1;
  const newReplicas = current.replicas ?? 1;
  return [
    newReplicas < oldReplicas &&
      (!isAutoscaled || newReplicas === 0) &&
      report(
        "availability",
        "replicas",
        `was scaled down from ${oldReplicas} to ${newReplicas}.`,
        `的副本数从 ${oldReplicas} 减到了 ${newReplicas}。`,
      ),
    (current.paused || current.suspend) &&
      !(old.paused || old.suspend) &&
      report("availability", "paused", "is paused.", "处于暂停状态。"),
    stopsAllPods(current) &&
      !stopsAllPods(old) &&
      report(
        "availability",
        "strategy",
        "now stops all of its pods in each release.",
        "以后每次发布都会先停掉全部 Pod。",
      ),
  ].filter((harm) => typeof harm === "object");
}

/** In seconds. A longer deadline reports a stuck rollout too late to help. */
const longestDeadline = 3_600;

function rolloutHarms(old: Workload["spec"], current: Workload["spec"], report: Report): Harm[] {
  const skipsPods = ({ updateStrategy }: Workload["spec"]) =>
    updateStrategy?.type === "OnDelete" || (updateStrategy?.rollingUpdate?.partition ?? 0) > 0;
  return [
    skipsPods(current) &&
      !skipsPods(old) &&
      report(
        "availability",
        "updateStrategy",
        "no longer replaces all of its pods when its template changes.",
        "的模板变化后，不会再自动替换全部 Pod。",
      ),
    (current.minReadySeconds ?? 0) < (old.minReadySeconds ?? 0) &&
      report(
        "availability",
        "minReadySeconds",
        "has a lower `minReadySeconds`, so a release notices fewer bad pods.",
        "的 `minReadySeconds` 被调低了，发布时更难及时发现有问题的 Pod。",
      ),
    (current.progressDeadlineSeconds ?? 0) >
      Math.max(old.progressDeadlineSeconds ?? 0, longestDeadline) &&
      report(
        "availability",
        "progressDeadlineSeconds",
        "would not report a stuck release for more than an hour.",
        "的发布卡住后，一个多小时都不会报告。",
      ),
    current.revisionHistoryLimit === 0 &&
      old.revisionHistoryLimit !== 0 &&
      report(
        "availability",
        "revisionHistoryLimit",
        "keeps no earlier revisions, so a bad release can't be undone.",
        "不再保留历史版本，发布出了问题就无法回滚。",
      ),
  ].filter((harm) => typeof harm === "object");
}
