/**
 * Decides where a formula starts and ends. Its delimiters have other uses too: `$` in prices and
 * shell variables, and `\(` and `\[` as Markdown's escapes.
 */

export interface FormulaSpan {
  /** The offset after the closing delimiter. */
  readonly end: number;
  /** The length of each delimiter. It is 0 for an environment, whose `\begin` is part of the TeX. */
  readonly delimiter: number;
  /** Whether the delimiters are those of a formula that can have its own line. */
  readonly canDisplay: boolean;
}

const environments =
  "equation|align(?:at|ed)?|flalign|gather(?:ed)?|multline|eqnarray|split|displaymath|cases|array|[pbBvV]?matrix|CD";

/** The first form that matches decides. Group 1 is the TeX. */
const forms: readonly {
  readonly pattern: RegExp;
  readonly delimiter: number;
  readonly canDisplay: boolean;
  readonly accepts: (found: Found) => boolean;
}[] = [
  {
    pattern: /\$\$(?!\$)((?:\\[^]|[^\\`])+?)\$\$/y,
    delimiter: 2,
    canDisplay: true,
    accepts: isDoubleDollarFormula,
  },
  { pattern: /\$`([^`]+)`\$/y, delimiter: 2, canDisplay: false, accepts: () => true },
  {
    pattern: /\$((?:\\(?:text|mbox)\{[^{}`]*\}|\\[^]|[^\\$`]){1,2000}?)\$/y,
    delimiter: 1,
    canDisplay: false,
    accepts: isDollarFormula,
  },
  {
    pattern: /\\\(((?:\\[^(]|[^\\`])+?)\\\)/y,
    delimiter: 2,
    canDisplay: false,
    accepts: isParenthesesFormula,
  },
  {
    pattern: /\\\[((?:\\[^[]|[^\\`])+?)\\\]/y,
    delimiter: 2,
    canDisplay: true,
    accepts: isBracketsFormula,
  },
  {
    pattern: new RegExp(String.raw`(\\begin\{((?:${environments})\*?)\}[^\x60]*?\\end\{\2\})`, "y"),
    delimiter: 0,
    canDisplay: true,
    accepts: () => true,
  },
];

interface Found {
  readonly tex: string;
  /** The character before the opening delimiter. */
  readonly before: string;
  /** A few characters after the closing delimiter. */
  readonly after: string;
  readonly source: string;
}

/** The formula that starts at an offset of a Markdown text, if there is one. */
export function formulaAt(source: string, start: number): FormulaSpan | undefined {
  for (const { pattern, delimiter, canDisplay, accepts } of forms) {
    pattern.lastIndex = start;
    const tex = pattern.exec(source)?.[1];
    if (tex === undefined) continue;
    const end = pattern.lastIndex;
    const found = {
      tex,
      before: source[start - 1] ?? "",
      after: source.slice(end, end + 4),
      source,
    };
    const isFormula = tex.trim() !== "" && !spansProse(tex) && accepts(found);
    return isFormula ? { end, delimiter, canDisplay } : undefined;
  }
  return undefined;
}

/**
 * A second test of a formula that {@link formulaAt} has found, for a `.md` text.
 * It refuses `$*和$@`, which are shell variables, and `\(e2e\)`, whose parentheses are escaped.
 * @param hasBackslashFormulas whether the dialect reads `\(x\)` as a formula
 */
export function isEvidentFormula(
  source: string,
  start: number,
  end: number,
  hasBackslashFormulas: boolean,
): boolean {
  const written = source.slice(start, end);
  if (/^\$[$`]/.test(written) || texCommand.test(written)) return true;
  if (written.startsWith("\\"))
    return hasBackslashFormulas && !/^..[a-z][a-z\d]\w+\\.$/i.test(written);
  const tex = written.slice(1, -1);
  const joinsWords = chinese.test(outsideBraces(tex));
  const isTwoVariables =
    /^[*@<^_\d]./.test(tex) &&
    (joinsWords || (/[@#<^]/.test(source[end] ?? "") && danglingOperator.test(tex)));
  return !isTwoVariables && (!joinsWords || texSign.test(tex));
}

const texCommand = /\\[a-zA-Z]/;
/** A command, a superscript, a subscript or an equation. */
const texSign = /\\[a-zA-Z]|(?<!\\)[\^_=]/;
const danglingOperator = /[-+*/,.:;=_^|(<>"'~–—]\s*$/;
const chinese = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u;

/** The TeX without its commands and their arguments, which may contain words. */
function outsideBraces(tex: string): string {
  const flatter = tex.replace(/\{[^{}]*\}/g, " ");
  return flatter === tex ? tex.replace(/\\[a-zA-Z]+/g, " ") : outsideBraces(flatter);
}

/** The words of prose in some TeX. Function names such as `log`, and differentials such as `dx`, don't count. */
function wordsIn(tex: string): string[] {
  const words = outsideBraces(tex).match(/(?<![\d_^])\b[a-zA-Z]{2,}|\p{Script=Han}+/gu) ?? [];
  return words.filter((word) => !/^(?:log|lg|ln|exp|sin|cos|tan|min|max|mod|d[a-z])$/.test(word));
}

/** If a delimiter is not closed, the next formula's delimiter would close it, far below. */
function spansProse(tex: string): boolean {
  const [, ...paragraphs] = tex.split(/\n[ \t>]*\r?\n/);
  if (/^[ \t>]*(?:#{1,6} |~~~)/m.test(tex)) return true;
  return paragraphs.some((text) => {
    const plain = outsideBraces(text);
    if (/[。，：]|(?:\b[a-zA-Z]{2,},? +){3}[a-zA-Z]{2}|\$/.test(plain)) return true;
    return !texSign.test(text) && wordsIn(text).length > 0;
  });
}

/** In a shell, `$$` is the process id. In Kubernetes and Make, `$$(NAME)` is an escaped variable. */
function isDoubleDollarFormula({ tex, before, after }: Found): boolean {
  if (before === "$") return false;
  if (/^[({]\w+[)}]/.test(tex) && /^[({]\w/.test(after) && !texCommand.test(tex)) return false;
  const isPadded = /^\s/.test(tex) || /\s$/.test(tex) || /^[,.)，。]/.test(tex);
  return !isPadded || /^[ \t]*\r?\n/.test(tex) || texSign.test(tex) || wordsIn(tex).length < 3;
}

/** Whether the text between two single dollars is TeX, and not part of prices or shell variables. */
function isDollarFormula({ tex, before, after }: Found): boolean {
  const hasCommand = texCommand.test(tex);
  // US$5, 5$, and the second half of an unclosed $$.
  if (/[a-zA-Z\d$]/.test(before) && !/^[\\^_]/.test(tex)) return false;
  if (hasCommand && !/\s$/.test(tex)) return true;
  if (/^\w|^[{(]/.test(after) && !canTouchNextWord(tex, after)) return false;
  // $?, $#, a price's punctuation, and the target of a link.
  if (!hasCommand && /^[?#@!,.;:)"'].|\]\(|\*\*|<\/|[。、；“”]/.test(tex)) return false;
  const words = wordsIn(tex);
  // With a space inside a delimiter, as in `$5 and $6`, it needs more evidence of being TeX.
  if (/^\s|\s$/.test(tex)) {
    if (hasCommand) return true;
    if (danglingOperator.test(tex) || /^(?:[\d.,]+|[A-Z_]{2,}|\{\w+\})\s+$/.test(tex)) return false;
    return (
      words.length === 0 ||
      (words.length === 1 && texSign.test(tex)) ||
      /^(?: .*|[a-zA-Z]) = /.test(tex)
    );
  }
  const startsLikeText = /^(?:\d|[A-Z]{2}|\{\w+\})/.test(tex);
  const hasProse = chinese.test(tex) || /\s[a-z]{2,}\s/.test(tex.replace(/\b(?:log|mod)\b/g, ""));
  return !(startsLikeText && hasProse && !texSign.test(tex));
}

/** `$n$th` and `H$_2$O` are formulas. In `$5-$10` and `$HOME/$USER`, the second `$` starts a word. */
function canTouchNextWord(tex: string, after: string): boolean {
  if (danglingOperator.test(tex) || /\s$/.test(tex)) return false;
  if (/^[\^_]/.test(tex)) return true;
  if (/^(?:[A-Z_]{2,}|[{(]\w+[)}])$/.test(tex) || chinese.test(tex)) return false;
  return /^(?:\(|(?:th|st|nd|rd|s|ms)\b)/.test(after) || (/[\^=]/.test(tex) && !/^\d/.test(after));
}

/** Some editors escape every parenthesis, as in `f\(x\)` and `\(optional\)`. */
function isParenthesesFormula({ tex, before, after, source }: Found): boolean {
  if (texCommand.test(tex)) return true;
  if (/[a-zA-Z\d]/.test(before)) return false;
  // Pandoc escapes the label in "(a) First part".
  if (/^[a-h]$/.test(tex) && /^\n?$/.test(before) && /^ [A-Z]/.test(after)) return false;
  const words = wordsIn(tex).length;
  if (texSign.test(tex) ? words < 2 : words === 0 && !/^\d+$/.test(tex)) return true;
  // An author who writes other formulas in this way means one here too.
  return /\\\((?:(?!\\\)).)*(?:\\[a-zA-Z]|\^)/.test(source);
}

/** `\[1\]` and `a\[i\]` are escaped brackets. */
function isBracketsFormula({ tex, before }: Found): boolean {
  if (texCommand.test(tex) || /^[ \t]*\r?\n/.test(tex)) return true;
  if (/[\w\]]/.test(before) || /^\^|^\s*[\dxX]*\s*$/.test(tex)) return false;
  const isPadded = /^\s[^]*\s$/.test(tex);
  return texSign.test(tex) ? isPadded || wordsIn(tex).length === 0 : isPadded && !wordsIn(tex)[0];
}
