/** The parts of the message of a failure that has compared values. */
export interface MessageParts {
  /** Names the values, and goes above them. */
  readonly caption?: string | undefined;
  /** Goes below them. */
  readonly prose?: string | undefined;
}

const finalPunctuation = /[.!?…。！？]$/u;
/** Quoted strings and code, or else the end of a sentence or of a line. */
const quotedOrBreak = /"(?:\\.|[^"\\\n])*"|`[^`\n]*`|([.!?] |[。！？\n])/gu;
const statesRule = /\b(should|must)\b|应|必须/u;
const maxCaptionLength = 90;

/** A message without final punctuation may end with a name for the values, such as "n1's role". */
export function splitMessage(message: string, locale: "en" | "zh"): MessageParts {
  if (finalPunctuation.test(message)) return { prose: message };

  const text = message.replace(/[:：]$/u, "");
  const lastBreak = [...text.matchAll(quotedOrBreak)].findLast((match) => match[1]);
  const start = lastBreak ? lastBreak.index + lastBreak[0].length : 0;
  const last = text.slice(start);
  if (last.length > maxCaptionLength || statesRule.test(last))
    return { prose: text + (locale === "zh" ? "。" : ".") };
  return { caption: last + (locale === "zh" ? "：" : ":"), prose: text.slice(0, start).trimEnd() };
}
