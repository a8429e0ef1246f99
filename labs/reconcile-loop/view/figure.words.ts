import type { Locale } from "@/lib/i18n/locales";
import type { Loop, Phase } from "../figure";

export interface FigureWords {
  readonly phases: Readonly<Record<"observe" | "compare" | "act", string>>;
  readonly loop: string;
  readonly more: string;
  readonly fewer: string;
  readonly delete: (pod: string) => string;
  readonly switch: Readonly<Record<"on" | "off", string>>;
  /** Follows what the loop sees, where the reader's own function does not repair it yet. */
  readonly stuck: string;
  readonly told: Readonly<Record<Phase, (loop: Loop) => string>>;
}

const en: FigureWords = {
  phases: { observe: "observe", compare: "compare", act: "act" },
  loop: "The loop",
  more: "One more",
  fewer: "One fewer",
  delete: (pod) => `Delete ${pod}`,
  switch: { on: "Switch the loop on", off: "Switch the loop off" },
  stuck: " Your code can’t fix that yet.",
  told: {
    observe: () => "The loop looks at what is wanted and what is there.",
    compare: ({ desired, pods }) => {
      const missing = desired - pods.length;
      const what =
        missing === 0
          ? "nothing to do"
          : missing === 1
            ? "one is missing"
            : missing > 0
              ? `${missing} are missing`
              : missing === -1
                ? "one too many"
                : `${-missing} too many`;
      return `${desired} wanted, ${pods.length} there: ${what}.`;
    },
    act: (loop) =>
      loop.create.length > 0
        ? `The loop creates ${loop.create.join(", ")}.`
        : `The loop deletes ${loop.delete.join(", ")}.`,
    rest: () => "As many as wanted. Click a pod to delete it.",
    off: ({ desired, pods }) =>
      pods.length < desired - 1
        ? "The loop is off, and nobody repairs anything. Switch it on."
        : "The loop is off. Click two pods to delete them, then switch it on.",
  },
};

const zh: FigureWords = {
  phases: { observe: "观察", compare: "比较", act: "行动" },
  loop: "循环",
  more: "增加一个",
  fewer: "减少一个",
  delete: (pod) => `删除 ${pod}`,
  switch: { on: "恢复循环", off: "暂停循环" },
  stuck: "你的函数还不能处理这种情况。",
  told: {
    observe: () => "控制器查看期望几个，实际有几个。",
    compare: ({ desired, pods }) => {
      const missing = desired - pods.length;
      const what =
        missing === 0 ? "无事可做" : missing > 0 ? `少了 ${missing} 个` : `多了 ${-missing} 个`;
      return `期望 ${desired} 个，实际 ${pods.length} 个：${what}。`;
    },
    act: (loop) =>
      loop.create.length > 0
        ? `控制器新建了 ${loop.create.join("、")}。`
        : `控制器删除了 ${loop.delete.join("、")}。`,
    rest: () => "数量正好。点击一个 Pod，把它删掉。",
    off: ({ desired, pods }) =>
      pods.length < desired - 1
        ? "循环已暂停，少了 Pod 也没有谁来补。恢复循环试试。"
        : "循环已暂停。点击 Pod 即可删除：删掉两个，再恢复循环。",
  },
};

export const strings: Readonly<Record<Locale, FigureWords>> = { en, zh };
