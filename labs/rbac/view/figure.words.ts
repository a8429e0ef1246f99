import type { Locale } from "@/lib/i18n/locales";
import type { Cell } from "../figure";

const en = {
  bindings: "Bindings in force",
  more: "All rules, and the reason for any cell",
  missing: "this role does not exist",
  matrix: "Who may do what",
  action: "what",
  /** A cell in words. */
  cell: (person: string, question: string, allowed: boolean) =>
    `${person}, ${question}: ${allowed ? "allowed" : "not allowed"}`,
  says: (person: string, question: string, { allowed }: Cell) =>
    `${person}: ${question} – ${allowed ? "allowed." : "not allowed. RBAC has no opinion, and there is no other authorizer."}`,
  nothing: "no reason: no rule allows it",
};

export type MatrixStrings = typeof en;

const zh: MatrixStrings = {
  bindings: "生效的绑定",
  more: "全部规则，以及任意一格的原因",
  missing: "没有这个角色",
  matrix: "谁能做什么",
  action: "操作",
  cell: (person, question, allowed) => `${person}，${question}：${allowed ? "允许" : "不允许"}`,
  says: (person, question, { allowed }) =>
    `${person}：${question}，${allowed ? "允许。" : "不允许。RBAC 没有意见，也没有其他授权器。"}`,
  nothing: "没有原因：没有规则允许它",
};

export const strings: Readonly<Record<Locale, MatrixStrings>> = { en, zh };
