import type { Locale } from "@/lib/i18n/locales";

export interface Words {
  readonly title: string;
  readonly empty: string;
  readonly decides: string;
  readonly stored: (phase: string) => string;
  readonly notStored: string;
  readonly ending: string;
  readonly down: string;
  readonly sandbox: string;
  readonly noSandbox: string;
  readonly stopped: string;
  readonly states: Readonly<Record<string, string>>;
  readonly restarts: (count: number) => string;
  readonly several: (count: number) => string;
  readonly met: string;
  readonly notMet: string;
}

/** Labels for the picture of a node, in the lesson's figure and next to a failed test's timeline. */
export const words: Readonly<Record<Locale, Words>> = {
  en: {
    title: "Pods on the node",
    empty: "There are no pods.",
    decides: "The kubelet's actions",
    stored: (phase) => `phase in the API: ${phase}`,
    notStored: "not in the API",
    ending: "being deleted",
    down: "The kubelet is down. This is its last reported status.",
    sandbox: "sandbox",
    noSandbox: "no sandbox yet",
    stopped: "stopped",
    states: { created: "created", running: "running", exited: "exited", unknown: "unknown" },
    restarts: (count) => (count === 1 ? "1 restart" : `${count} restarts`),
    several: (count) => `${count} running at once`,
    met: "true",
    notMet: "false",
  },
  zh: {
    title: "节点上的 Pod",
    empty: "没有 Pod。",
    decides: "kubelet 的决定",
    stored: (phase) => `API 里的 phase：${phase}`,
    notStored: "API 里没有",
    ending: "正在删除",
    down: "kubelet 已停机，以下是它最后上报的状态。",
    sandbox: "沙箱",
    noSandbox: "还没有沙箱",
    stopped: "已停止",
    states: { created: "已创建", running: "运行中", exited: "已退出", unknown: "未知" },
    restarts: (count) => `重启 ${count} 次`,
    several: (count) => `有 ${count} 个同时在运行`,
    met: "满足",
    notMet: "不满足",
  },
};
