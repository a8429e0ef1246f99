/**
 * Computes fingerprints of source code, for finding copies. Each run of tokens, or gram, gets a
 * hash, and only the smallest hash in each window of grams is kept. This is winnowing, after
 * Schleimer, Wilkerson and Aiken (SIGMOD 2003).
 */
import jsTokens from "js-tokens";

/**
 * A match of fewer than `gramSize` tokens is ignored, because it is likely to be chance. A match of
 * at least `gramSize + windowSize - 1` tokens is always found.
 */
export const gramSize = 14;
export const windowSize = 6;

const keywords = new Set(
  "async await break case catch class continue default delete do else extends false finally for function if in instanceof new null of return super switch this throw true try typeof undefined while yield".split(
    " ",
  ),
);

/** The hash of a run of tokens, and the lines that it covers. */
export interface Gram {
  readonly hash: number;
  readonly from: number;
  readonly to: number;
}

/** Drops the parts that are easy to disguise: names, strings, comments and layout. */
function tokenize(source: string): { hash: number; line: number }[] {
  const tokens = [];
  let line = 1;
  for (const { type, value } of jsTokens(source)) {
    const isLayout = /Comment|WhiteSpace|LineTerminator/.test(type);
    const isSeparator = value === ";" || value === ",";
    if (!isLayout && !isSeparator) tokens.push({ hash: hashToken(type, value), line });
    if (value.includes("\n")) line += value.split("\n").length - 1;
  }
  return tokens;
}

/** Keywords and punctuation keep their text. Any other token counts only by its type. */
function hashToken(type: string, value: string): number {
  const kind = type === "PrivateIdentifier" ? "IdentifierName" : type;
  const keepsText = type === "Punctuator" || keywords.has(value);
  const text = keepsText ? value : kind;
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at));
  return hash;
}

function mix(hash: number, value: number): number {
  const product = Math.imul(hash + value + 1, 0x9e3779b1);
  return product ^ (product >>> 15);
}

export function gramsOf(source: string): Gram[] {
  const tokens = tokenize(source);
  return tokens.slice(gramSize - 1).map((last, start) => {
    let hash = 0;
    for (let at = start; at < start + gramSize; at++) hash = mix(hash, tokens[at]?.hash ?? 0);
    return { hash, from: tokens[start]?.line ?? last.line, to: last.line };
  });
}

/** The smallest hash of each window. */
export function winnow(grams: readonly Gram[]): Set<number> {
  const hashes = grams.map(({ hash }) => hash);
  const picked = new Set<number>();
  for (let start = 0; start + windowSize <= hashes.length; start++)
    picked.add(Math.min(...hashes.slice(start, start + windowSize)));
  return picked;
}
