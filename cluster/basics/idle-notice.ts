import type { Text } from "@/lib/contract/text";

/** `kubectl top`, `get hpa`, `describe hpa` and `why` all give this reason for a CPU usage of zero. */
export const describeIdleCpu = (workload = "deployment NAME"): Text => ({
  en: `(simulated) A stand-in server uses no CPU, even when it answers requests. To simulate load, run "kubectl annotate ${workload} load.reconcile/cpu=500m", or send requests to a pod of registry.k8s.io/hpa-example.`,
  zh: `（模拟）替身服务器即使在处理请求，也不消耗 CPU。要模拟负载，可以运行 kubectl annotate ${workload} load.reconcile/cpu=500m，或者向镜像为 registry.k8s.io/hpa-example 的 Pod 发送请求。`,
});
