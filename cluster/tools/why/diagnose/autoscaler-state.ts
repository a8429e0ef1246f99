/** Describes a healthy autoscaler: its current metrics, and why it has not scaled yet. */
import type { HorizontalPodAutoscaler } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { say } from "../words";

const defaultWindowSeconds = 300;

const describeIdleCpu = (workload: string): Text => ({
  en: `(simulated) A stand-in server uses no CPU, even when it answers requests. To simulate load, run "kubectl annotate ${workload} load.reconcile/cpu=500m", or send requests to a pod of registry.k8s.io/hpa-example.`,
  zh: `（模拟）替身服务器即使在处理请求，也不消耗 CPU。要模拟负载，可以运行 kubectl annotate ${workload} load.reconcile/cpu=500m，或者向镜像为 registry.k8s.io/hpa-example 的 Pod 发送请求。`,
});

/** Returns one sentence for each resource metric that has a value. */
export function describeMeasurements({ spec, status }: HorizontalPodAutoscaler): Text[] {
  return (status?.currentMetrics ?? []).flatMap((metric, i) => {
    const { name, current } = metric.resource ?? metric.containerResource ?? {};
    const wanted = spec?.metrics?.[i];
    const { target } = wanted?.resource ?? wanted?.containerResource ?? {};
    if (!current) return [];
    const [now, goal] = target?.averageValue
      ? [current.averageValue, target.averageValue]
      : [`${current.averageUtilization}%`, `${target?.averageUtilization ?? 80}%`];
    return say(
      `It measured ${name} at ${now} per pod, and the target is ${goal}.`,
      `它测得每个 Pod 的 ${name} 平均为 ${now}，目标值是 ${goal}。`,
    );
  });
}

/** Says in sentences what `kubectl get hpa` and `kubectl describe hpa` show. */
export function describeAutoscalerState(hpa: HorizontalPodAutoscaler): Text[] {
  const { spec, status } = hpa;
  const { conditions = [], currentReplicas = 0 } = status ?? {};
  const texts = describeMeasurements(hpa);
  const isStabilized = conditions.some(({ reason }) => reason === "ScaleDownStabilized");
  if (isStabilized && currentReplicas > (spec?.minReplicas ?? 1)) {
    const seconds = spec?.behavior?.scaleDown?.stabilizationWindowSeconds ?? defaultWindowSeconds;
    texts.push(
      say(
        `It does not scale down yet, because it follows its highest recommendation of the last ${seconds} seconds (ScaleDownStabilized).`,
        `它暂时不会缩容，因为它采用的是最近 ${seconds} 秒内最高的建议值（ScaleDownStabilized）。`,
      ),
    );
  }
  const { kind = "", name } = spec?.scaleTargetRef ?? {};
  const isIdle = status?.currentMetrics?.some(({ resource, containerResource }) => {
    const metric = resource ?? containerResource;
    return metric?.name === "cpu" && metric.current.averageValue === "0";
  });
  return isIdle ? [...texts, describeIdleCpu(`${kind.toLowerCase()} ${name}`)] : texts;
}
