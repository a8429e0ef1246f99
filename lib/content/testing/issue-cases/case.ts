import type { IssueCode } from "../../issues/issue";

export const en = "content/basics/loop/en.mdx";
export const zh = "content/basics/loop/zh.mdx";
export const course = "content/course.yaml";
export const quiz = "content/basics/loop/quiz.yaml";

export interface Case {
  readonly code: IssueCode;
  /** File, what is replaced, by what. */
  readonly spoil: readonly [file: string, from: string, to: string | Uint8Array];
  /** Where the complaint must point. */
  readonly at: string;
  readonly says: RegExp;
  /** Further codes that the same fault may raise. */
  readonly also?: readonly IssueCode[];
}
