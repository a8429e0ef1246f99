import { nameOfSign, plainFormOf } from "@/lib/contract/signs";
import type { Text } from "@/lib/contract/text";
import { ExplainedError } from "@/cluster/basics/explained-error";

/** The replacements for signs that usually stand for something else in a command than in source code. */
const replacementsInCommands: Readonly<Record<string, string>> = { "—": "--", "、": "/" };

/** Throws at the first smart quote or full-width sign. @param bare a line without its quoted parts */
export function refuseStrangeSigns(bare: string): void {
  for (const { 0: sign, index } of bare.matchAll(/./gu)) {
    // A word processor makes one dash of the two before a long flag.
    const replacement = /^\s–[a-z]{3}/.test(bare.slice(index - 1))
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
