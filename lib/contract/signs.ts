/** Signs that an input method or a word processor puts in place of plain ones, for the compiler and the cluster's shell. */
import type { Text } from "./text";

/**
 * Maps typographic signs, such as those of a Chinese keyboard layout, to plain ones. Full-width
 * ASCII is not listed, because `plainFormOf` computes it.
 */
const plainForms: Readonly<Record<string, string>> = {
  "“": '"',
  "”": '"',
  "„": '"',
  "‟": '"',
  "″": '"',
  "‘": "'",
  "’": "'",
  "‚": "'",
  "‛": "'",
  "′": "'",
  "´": "'",
  "。": ".",
  "、": ",",
  "【": "[",
  "】": "]",
  "〔": "[",
  "〕": "]",
  "「": '"',
  "」": '"',
  "『": '"',
  "』": '"',
  "《": "<",
  "》": ">",
  "〈": "<",
  "〉": ">",
  "…": "...",
  "—": "-",
  "–": "-",
  "−": "-",
  "‐": "-",
  "‑": "-",
  "￥": "$",
};

export function plainFormOf(character: string): string | undefined {
  const code = character.charCodeAt(0);
  return (
    plainForms[character] ??
    (code >= 0xff01 && code <= 0xff5e ? String.fromCharCode(code - 0xfee0) : undefined)
  );
}

/**
 * The names of signs. Without its name, a sign in a message reads as the sentence's own
 * punctuation.
 */
const signNames: readonly (readonly [marks: string, name: Text])[] = [
  [".", { en: "period", zh: "句号" }],
  [",", { en: "comma", zh: "逗号" }],
  [";", { en: "semicolon", zh: "分号" }],
  [":", { en: "colon", zh: "冒号" }],
  ["?", { en: "question mark", zh: "问号" }],
  ["!", { en: "exclamation mark", zh: "感叹号" }],
  ["()", { en: "parenthesis", zh: "括号" }],
  ["[]", { en: "bracket", zh: "方括号" }],
  ["{}", { en: "brace", zh: "花括号" }],
  ["<>", { en: "angle bracket", zh: "尖括号" }],
  ["=", { en: "equals sign", zh: "等号" }],
  ["+", { en: "plus sign", zh: "加号" }],
  ["-", { en: "minus sign", zh: "减号" }],
  ["|", { en: "vertical bar", zh: "竖线" }],
  ["/", { en: "slash", zh: "斜杠" }],
  ["`", { en: "backtick", zh: "反引号" }],
];

export function nameOfSign(form: string): Text {
  return signNames.find(([marks]) => marks.includes(form))?.[1] ?? { en: "character", zh: "字符" };
}
