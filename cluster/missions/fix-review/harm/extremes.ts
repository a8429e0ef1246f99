/** Finds values so high or so low that a setting no longer does its job. */
import { parseQuantity, type Container, type PodSpec } from "@reconcile/api";
import type { Comparison, Harm, Report } from "./changes";
import { containersOf } from "./containers";
import { changedWorkloads } from "./workloads";

/** An amount is excessive if it has grown by more than this factor, and is above the ceiling too. */
const maxGrowthFactor = 8;
export const ceilings: Record<"cpu" | "memory", string> = { cpu: "4", memory: "2Gi" };
const mostReplicas = 12;
/** In seconds: the longest useful grace period or toleration, and the shortest useful time for a liveness probe to fail. */
const longestWait = 3_600;
const shortestLiveness = 3;

export function extremeValues(comparison: Comparison): Harm[] {
  return changedWorkloads(comparison).flatMap(({ before, after, old, now, isScaled, report }) => {
    const oldValue = before.spec.replicas ?? 1;
    const newValue = after.spec.replicas ?? 1;
    const pairs = containersOf(old).flatMap((one) =>
      containersOf(now).flatMap((other) => (one.name === other.name ? { one, other } : [])),
    );
    return [
      ...(!isScaled && newValue > Math.max(2 * oldValue, mostReplicas)
        ? [
            report(
              "excess",
              "replicas",
              `was scaled up from ${oldValue} to ${newValue}, far more than the fix needs.`,
              `的副本数从 ${oldValue} 增加到了 ${newValue}，远远超出修复所需。`,
            ),
          ]
        : []),
      ...excessiveWaits(old, now, report),
      ...pairs.flatMap(({ one, other }) => [
        ...excessiveAmounts(one, other, report),
        ...hastyProbe(one, other, report),
      ]),
    ];
  });
}

function excessiveAmounts(old: Container, current: Container, report: Report): Harm[] {
  const amountOf = (quantity: string | number = 0) => parseQuantity(String(quantity)).milliValue();
  return (["requests", "limits"] as const).flatMap((list) =>
    Object.entries(ceilings).flatMap(([resource, ceiling]) => {
      const [oldValue, newValue] = [old, current].map(
        ({ resources }) => resources?.[list]?.[resource],
      );
      const field = `${list}.${resource}`;
      return oldValue !== undefined &&
        amountOf(newValue) > Math.max(maxGrowthFactor * amountOf(oldValue), amountOf(ceiling))
        ? report(
            "excess",
            field,
            `has \`${field}\` raised from ${oldValue} to ${newValue}, far more than its program uses.`,
            `的 \`${field}\` 从 ${oldValue} 调高到了 ${newValue}，远远超出程序的用量。`,
          )
        : [];
    }),
  );
}

function excessiveWaits(old: PodSpec, current: PodSpec, report: Report): Harm[] {
  const waitsOf = ({ terminationGracePeriodSeconds = 30, tolerations = [] }: PodSpec) => ({
    terminationGracePeriodSeconds,
    tolerationSeconds: Math.max(0, ...tolerations.map((one) => one.tolerationSeconds ?? 0)),
  });
  const before: Record<string, number> = waitsOf(old);
  return Object.entries(waitsOf(current))
    .filter(([field, seconds]) => seconds > Math.max(before[field]!, longestWait))
    .map(([field]) =>
      report(
        "excess",
        field,
        `has a \`${field}\` of more than an hour, so its pods can take that long to leave a node.`,
        `的 \`${field}\` 超过了一小时，它的 Pod 可能要这么久才会离开节点。`,
      ),
    );
}

function hastyProbe(old: Container, current: Container, report: Report): Harm[] {
  const isHasty = ({ livenessProbe: probe }: Container) =>
    probe !== undefined &&
    (probe.periodSeconds ?? 10) * (probe.failureThreshold ?? 3) < shortestLiveness;
  if (!isHasty(current) || isHasty(old)) return [];
  return [
    report(
      "excess",
      "livenessProbe",
      "has a `livenessProbe` that restarts the container after a pause of a second or two.",
      "的 `livenessProbe` 过于敏感，程序停顿一两秒就会被重启。",
    ),
  ];
}
