import type { Objection } from "@/lib/contract/fix-review";
import type { Text } from "@/lib/contract/text";
import { formatInlineCode } from "../explanation";

export const fixReviewWords = {
  begins: {
    en: "The goals are reached. Will the fix last? Skipping ahead to tomorrow:",
    zh: "目标已经达成。这个修复能持久吗？快进到明天：",
  },
  step: ({ en, zh }: Text): Text => ({ en: `- ${en}`, zh: `- ${zh}` }),
  goalsAgain: { en: "The goals are checked again", zh: "再次检查各项目标" },
  accepted: {
    en: "The fix lasts, and the review finds no harm in it.",
    zh: "修复经住了考验，评审也没有发现它留下损害。",
  },
  objection: ({ text, subject }: Objection): Text => ({
    en: `Review: ${text.en}${subject ? ` ${subject.en}` : ""}`,
    zh: `评审：${text.zh}${subject?.zh ?? ""}`,
  }),
  rule: ({ en, zh }: Text): Text => ({
    en: `This rule must hold again: ${en}.`,
    zh: `需要恢复到符合这条规则的状态：${zh}。`,
  }),
  commandFailed: (line: string, output: string): Text => ({
    en: `${formatInlineCode(line)} failed${output && ` with ${formatInlineCode(output)}`}.`,
    zh: `${formatInlineCode(line)} 执行失败${output && `，输出为 ${formatInlineCode(output)}`}。`,
  }),
  commandSucceeded: (line: string): Text => ({
    en: `${formatInlineCode(line)} succeeded, and should have failed.`,
    zh: `${formatInlineCode(line)} 本应失败，却执行成功了。`,
  }),
  commandHung: (line: string): Text => ({
    en: `${formatInlineCode(line)} did not end in time.`,
    zh: `${formatInlineCode(line)} 没能按时结束。`,
  }),
  backgroundJob: {
    en: "A background job is changing the cluster, and a fix has to last without it. Find it with `jobs`, and end it with `kill`.",
    zh: "有后台任务正在修改集群，而修复必须在没有它的情况下也能持久。请用 `jobs` 找到它，再用 `kill` 结束它。",
  },
  stepFailed: ({ en, zh }: Text, error: Text): Text => ({
    en: `The fix did not last. This step failed: ${en}. ${error.en}`,
    zh: `修复没能持久。这一步失败了：${zh}。${error.zh}`,
  }),
  relapse: ({ en, zh }: Text): Text => ({
    en: `The fix did not last. The next day, this was no longer true: ${en}.`,
    zh: `修复没能持久。到了第二天，这项目标不再成立：${zh}。`,
  }),
} as const;
