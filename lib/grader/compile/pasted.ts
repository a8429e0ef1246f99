import ts from "typescript";
import { nameOfSign, plainFormOf } from "../../contract/signs";
import type { Text } from "../../contract/text";

/** An explanation of a syntax error, and its offset. */
export interface Cause {
  readonly text: Text;
  readonly at: number;
}

/**
 * Explains syntax errors for which the parser's message would mislead: leftovers of pasted text,
 * and characters typed with a Chinese input method. Returns undefined for other errors.
 * @param errors the parser's errors, in order; not empty
 * @param isJsx whether the file parses when JSX is allowed
 */
export function explain(
  source: ts.SourceFile,
  errors: readonly ts.DiagnosticWithLocation[],
  isJsx: () => boolean,
): Cause | undefined {
  const [first] = errors;
  if (!first) return undefined;
  return (
    findFence(source, false) ??
    findInvalidCharacter(source, errors) ??
    findMixedQuotes(source, first) ??
    findLinePrefix(source, first) ??
    (source.text.includes("<") && isJsx() ? { text: explanations.jsx, at: first.start } : undefined)
  );
}

const explanations = {
  fence: {
    en: "This line (```) is Markdown around the code, not code. Delete it, and everything outside the two such lines.",
    zh: "这一行（```）是包在代码外面的 Markdown 标记，不是代码。请删除这一行，以及两行标记之外的文字。",
  },
  jsx: {
    en: "This is JSX (`<tag>…</tag>`), which a lab does not have: its files are plain TypeScript.",
    zh: "这是 JSX（`<标签>…</标签>`）。实验的文件是普通的 TypeScript，不支持 JSX。",
  },
  numbers: {
    en: "This line begins with its number, which was copied along with the code. Delete the numbers at the beginning of the lines.",
    zh: "这一行开头的数字是复制代码时带上的行号。请删除各行开头的行号。",
  },
  marks: {
    en: "This line begins with a mark of a quotation or a diff (`>`, `+`, `-`), which was copied along with the code. Delete the marks at the beginning of the lines.",
    zh: "这一行开头的“>”“+”或“-”是引用或 diff 的标记，复制代码时一起带了进来。请删除各行开头的标记。",
  },
  conflict: {
    en: "This is the mark of a merge conflict. Keep one of the two versions between the marks, and delete the marks.",
    zh: "这是合并冲突的标记。请在标记之间的两个版本中保留一个，并删除标记。",
  },
} satisfies Record<string, Text>;

/**
 * Finds a line of three backticks that is outside comments and strings.
 * @param parsed whether the file has no syntax errors. If so, only a fence that was parsed as code
 *   counts.
 */
export function findFence(source: ts.SourceFile, parsed: boolean): Cause | undefined {
  const { text } = source;
  for (const {
    index,
    0: { length },
  } of text.matchAll(/^[^\S\n]*(?:```|~~~)/gm)) {
    const at = index + length - 3;
    if (
      parsed
        ? isEmptyTemplate(source, at)
        : text.lastIndexOf("/*", at) <= text.lastIndexOf("*/", at)
    )
      return { text: explanations.fence, at };
  }
  return undefined;
}

function isEmptyTemplate(source: ts.SourceFile, at: number): boolean {
  const stack: ts.Node[] = [source];
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (node.pos > at || node.end <= at) continue;
    if (
      ts.isNoSubstitutionTemplateLiteral(node) &&
      node.end === at + 2 &&
      node.getStart(source) === at
    )
      return true;
    ts.forEachChild(node, (child) => {
      stack.push(child);
    });
  }
  return false;
}

// These are the codes of TypeScript's diagnostics.
const invalidCharacter = 1127;
const unterminatedString = 1002;
const mergeConflict = 1185;

/** Symbols that are often typed by mistake, and their TypeScript forms. */
const operators: Readonly<Record<string, string>> = {
  "×": "*",
  "÷": "/",
  "·": "`",
  "≤": "<=",
  "≥": ">=",
  "≠": "!==",
  "→": "=>",
  "⇒": "=>",
};

/** Reports a character that is not valid in code, with its replacement and how often it occurs. */
function findInvalidCharacter(
  source: ts.SourceFile,
  errors: readonly ts.DiagnosticWithLocation[],
): Cause | undefined {
  const [first] = errors;
  const invalid = errors.filter((error) => error.code === invalidCharacter);
  // A character on another line than the first error did not cause that error.
  const cause = invalid.find(
    (error) => first && lineOf(source, error.start) === lineOf(source, first.start),
  );
  if (!cause) return undefined;
  const character = String.fromCodePoint(source.text.codePointAt(cause.start) ?? 0);
  const form = operators[character] ?? plainFormOf(character);
  const more = invalid.length - 1;
  const en =
    more === 0
      ? ""
      : ` There ${more === 1 ? "is 1 more character" : `are ${more} more characters`} of this kind in the file.`;
  const zh = more === 0 ? "" : `文件中还有 ${more} 个这样的字符。`;
  const text =
    form === undefined ? explainStrayCharacter(character) : explainReplacement(character, form);
  return { text: { en: text.en + en, zh: text.zh + zh }, at: cause.start };
}

function explainReplacement(character: string, form: string): Text {
  if (/^["']$/.test(form)) {
    return {
      en: `This is a typographic quotation mark (${character}). Code needs a straight one (${form}) here.`,
      zh: `这里用了中文引号（${character}），代码中要用英文引号（${form}）。`,
    };
  }
  const name = nameOfSign(form);
  if (character.charCodeAt(0) >= 0x3000) {
    return {
      en: `“${character}” is a full-width ${name.en}. Code needs the plain ${name.en} “${form}” here.`,
      zh: `这里的“${character}”是全角${character === "、" ? "顿号" : name.zh}，代码中要用半角${name.zh}“${form}”。`,
    };
  }
  return {
    en: `“${character}” is a typographic character. Code needs ${form.length > 1 ? "" : `the plain ${name.en} `}“${form}” here.`,
    zh: `这里的“${character}”是排版符号，代码中要用半角${name.zh}“${form}”。`,
  };
}

function explainStrayCharacter(character: string): Text {
  const code = `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0") ?? ""}`;
  return /[\p{C}\p{Z}\p{M}]/u.test(character)
    ? {
        en: `There is an invisible character here (${code}). Delete this piece of the line and type it again.`,
        zh: `这里有一个看不见的字符（${code}）。请删除这一小段，重新输入。`,
      }
    : {
        en: `${character} (${code}) means nothing in code. Delete it, or put it into quotation marks.`,
        zh: `${character}（${code}）在代码中没有意义。请删除它，或者放进引号里。`,
      };
}

/** Finds a string that opens with a plain quotation mark and closes with a typographic one. */
function findMixedQuotes(
  source: ts.SourceFile,
  { code, start }: ts.DiagnosticWithLocation,
): Cause | undefined {
  if (code !== unterminatedString) return undefined;
  const begin = source.getPositionOfLineAndCharacter(lineOf(source, start), 0);
  const found = /[“”„‟‘’‚‛]/.exec(source.text.slice(begin, start));
  const [character = ""] = found ?? [];
  return found
    ? {
        text: explainReplacement(character, plainFormOf(character) ?? '"'),
        at: begin + found.index,
      }
    : undefined;
}

/** Finds a prefix on each line: line numbers, e-mail quoting or diff markers. */
function findLinePrefix(
  source: ts.SourceFile,
  { code, start }: ts.DiagnosticWithLocation,
): Cause | undefined {
  if (code === mergeConflict) return { text: explanations.conflict, at: start };
  const lines = source.text.split("\n");
  const numberOf = (index: number): number =>
    Number(/^\s*(\d+)\s*[.:|)]?(?:\s|$)/.exec(lines[index] ?? "")?.[1] ?? Number.NaN);
  const line = lineOf(source, start);
  let top = line;
  while (numberOf(top - 1) + 1 === numberOf(top)) top--;
  if (top < line || numberOf(line) + 1 === numberOf(line + 1))
    return { text: explanations.numbers, at: source.getPositionOfLineAndCharacter(top, 0) };
  const at = source.getPositionOfLineAndCharacter(line, 0);
  return /^[>+-] ?\S/.test(lines[line] ?? "") && start - at <= 2
    ? { text: explanations.marks, at }
    : undefined;
}

function lineOf(source: ts.SourceFile, offset: number): number {
  return source.getLineAndCharacterOfPosition(offset).line;
}
