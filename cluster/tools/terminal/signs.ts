import { nameOfSign, plainFormOf } from "@/lib/contract/signs";
import type { Text } from "@/lib/contract/text";
import { ExplainedError } from "@/cluster/basics/explained-error";

/** The replacements for signs that usually stand for something else in a command than in source code. */
const replacementsInCommands: Readonly<Record<string, string>> = { "—": "--", "、": "/" };

/** Throws at the first smart quote or full-width sign. @param bare a line without its quoted parts */
export function refuseStrangeSigns(bare: string): void {
  for (const { 0: sign, index } of bare.matchAll(/./gu)) {
    // A word processor makes one dash of the two before a long flag, or before the command of `exec`.
    const replacement = isDoubleDash(bare.slice(0, index), bare.slice(index))
      ? "--"
      : (replacementsInCommands[sign] ?? plainFormOf(sign));
    if (replacement === undefined) continue;
    const { en, zh } = advice(sign, replacement);
    throw new ExplainedError({
      en: `${en} To use it as text, put it inside straight quotes.`,
      zh: `${zh}如果它是文本的一部分，请把文本放进英文引号里。`,
    });
  }
}

function isDoubleDash(before: string, rest: string): boolean {
  if (!/\s$/.test(before)) return false;
  // A single letter is a short flag. After `-f`, a single dash means standard input.
  return /^–[a-z]{3}/.test(rest) || (/^–\s+[\w/.]{2}/.test(rest) && !/\s-f\s+$/.test(before));
}

/** Advice for a line that has failed. These spaces are not refused, because they can be meant as text. */
export function adviseOnSpaces(bare: string): Text | undefined {
  if (!/[\u00a0\u3000]/.test(bare)) return undefined;
  return {
    en: "The command has a no-break or full-width space, which does not separate words. Type an ordinary space instead.",
    zh: "命令里有不换行空格或全角空格，它不能分隔单词，请改用普通空格。",
  };
}

function advice(sign: string, replacement: string): Text {
  if (replacement === '"' || replacement === "'") {
    return {
      en: `this is a typographic quotation mark (${sign}). Type a straight one (${replacement}) instead.`,
      zh: `命令里有中文引号（${sign}），请改用英文引号（${replacement}）。`,
    };
  }
  const name = nameOfSign(replacement);
  const kind =
    sign === "、"
      ? { en: "Chinese comma", zh: "全角顿号" }
      : sign.charCodeAt(0) >= 0x3000
        ? { en: `full-width ${name.en}`, zh: `全角${name.zh}` }
        : { en: "typographic character", zh: "排版符号" };
  return {
    en: `"${sign}" is a ${kind.en}. Type "${replacement}" instead.`,
    zh: `“${sign}”是${kind.zh}，请改用半角${name.zh}“${replacement}”。`,
  };
}
