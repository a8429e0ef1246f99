/** Finds probes that were removed, or that no longer notice a failure. */
import { deepEqual, type Container, type Probe } from "@reconcile/api";
import type { Harm, Report } from "./changes";

const effectsOfRemoval = {
  readinessProbe: [
    "Pods will get requests before they can answer them.",
    "Pod 还不能应答时就会收到请求。",
  ],
  livenessProbe: ["A container that hangs will not be restarted.", "容器卡死后不会再被重启。"],
  startupProbe: ["A slow start will look like a failure.", "启动慢会被当成故障。"],
} as const;

/** In seconds. A probe that takes longer to report a failure protects nothing. */
const maxTimeToFail = { readinessProbe: 120, livenessProbe: 600, startupProbe: 1_800 };

function timeToFail(type: keyof typeof maxTimeToFail, probe: Probe): number {
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
  // A pod is not ready before its first readiness probe, so a delay there hides nothing.
  return (type === "readinessProbe" ? 0 : initialDelaySeconds) + periodSeconds * failureThreshold;
}

export function probeHarms(old: Container, current: Container, report: Report): Harm[] {
  return (Object.keys(effectsOfRemoval) as (keyof typeof effectsOfRemoval)[]).flatMap((type) => {
    const oldProbe = old[type];
    const newProbe = current[type];
    const [en, zh] = effectsOfRemoval[type];
    if (!oldProbe) return [];
    if (!newProbe) {
      return report(
        "probes",
        type,
        `no longer has its \`${type}\`. ${en}`,
        `的 \`${type}\` 被去掉了。${zh}`,
      );
    }
    // A command can test the same thing as the request that it replaces, if it makes that request.
    const asksServer =
      !oldProbe.exec && /\b(curl|wget|nc)\b[^|;]*$/.test(newProbe.exec?.command?.join(" ") ?? "");
    if (newProbe.exec && !deepEqual(oldProbe.exec, newProbe.exec) && !asksServer) {
      return report(
        "probes",
        type,
        `has a \`${type}\` that no longer tests the app. ${en}`,
        `的 \`${type}\` 已经检查不到应用本身。${zh}`,
      );
    }
    if (oldProbe.httpGet && newProbe.tcpSocket) {
      return report(
        "probes",
        `tcpSocket ${type}`,
        `has a \`${type}\` that only opens a connection, which a server that hangs still accepts.`,
        `的 \`${type}\` 只检查端口能否连上，而卡死的服务照样连得上。`,
      );
    }
    if (timeToFail(type, newProbe) > Math.max(timeToFail(type, oldProbe), maxTimeToFail[type])) {
      return report(
        "probes",
        `slow ${type}`,
        `has a \`${type}\` that takes more than ${maxTimeToFail[type] / 60} minutes to notice a failure.`,
        `的 \`${type}\` 要 ${maxTimeToFail[type] / 60} 分钟以上才能发现故障。`,
      );
    }
    return [];
  });
}
