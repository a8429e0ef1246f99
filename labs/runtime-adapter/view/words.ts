import type { Locale } from "@/lib/i18n/locales";

export interface NodeWords {
  readonly empty: string;
  readonly pod: (name: string) => string;
  readonly sandbox: string;
  readonly ready: string;
  readonly notReady: string;
  readonly states: Readonly<Record<string, string>>;
  /** Containers outside of all pods. */
  readonly others: string;
}

/** What stands in the picture of a node, in the lesson's figure and beside a failed test's lanes. */
export const nodeWords: Readonly<Record<Locale, NodeWords>> = {
  en: {
    empty: "no containers",
    pod: (name) => `Pod ${name}`,
    sandbox: "sandbox",
    ready: "ready",
    notReady: "not ready",
    states: { created: "created", running: "running", exited: "exited" },
    others: "Outside any pod's network",
  },
  zh: {
    empty: "没有容器",
    pod: (name) => `Pod ${name}`,
    sandbox: "沙箱",
    ready: "就绪",
    notReady: "未就绪",
    states: { created: "已创建", running: "运行中", exited: "已结束" },
    others: "不在任何 Pod 的网络里",
  },
};
