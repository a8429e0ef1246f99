import type { Item } from "./post";

/**
 * Matches a trimmed line that isn't an answer: a form's placeholder, an unchecked box, a quotation,
 * or a bare list marker or tag.
 */
export const filler = /^(_No response_|N\/A|TBD|无|[-*] \[ \].*|>.*|[-*]|\d+\.|<\/?details>)$/i;

export interface Cue {
  /**
   * Matches the form heading that asks for this item. Omitted for an item that a filled-in field
   * does not necessarily provide.
   */
  readonly heading?: RegExp;
  /** Matches a line that provides the item, under any heading. */
  readonly line: RegExp;
  /** Whether a line that matches `line` also counts inside a code block. */
  readonly inCode?: boolean;
}

export const cues: Readonly<Record<Item, Cue>> = {
  actual: {
    heading: /what happened|actual|发生了什么|实际/i,
    line: /\b(instead|but (it|I|the)|fails with|I (get|got|see)|stays|exits|hangs|crashes|never)\b|实际|结果|却|一直|崩溃|报错[：:]/i,
  },
  steps: {
    heading: /reproduce|steps|复现|重现/i,
    line: /^(1[.)] |1、|\$ )|\b(I r[au]n|when I|after I)\b|我?(执行|运行)了/i,
  },
  version: { line: /\bv\d+\.\d+|(version|kubernetes|k8s|版本)\D{0,4}\d+\.\d+/i, inCode: true },
  expected: {
    heading: /expect|期望|预期/i,
    line: /\b(expect(ed)?|should|supposed to)\b|期望|预期|本应|应该/i,
  },
  logs: {
    heading: /\blogs?\b|\boutput\b|日志|输出/i,
    line: /\b(error|panic|fatal)( from server.*)?: |^[EW]\d{4} |^Warning\s|\bno (errors?|logs?)\b|没有(报错|日志)/i,
    inCode: true,
  },
  search: {
    heading: /tried|尝试/i,
    line: /\b(searched|tried|read the docs)\b|#\d+|搜索|搜过|查过|试过/i,
  },
};

export const securityCue = /vulnerabilit|privilege escalation|auth\w* bypass|漏洞|提权|越权/i;
export const featureCue = /feature request|^(please )?(add|support) |功能建议|希望(支持|增加)/i;
export const supportCue = /^how (do|can|to) |^is it possible|^(请问)?(如何|怎么|怎样)/i;
