/** Hashes source code for finding copies. A gram is a run of tokens, without names and layout. */
import type { SourceFiles } from "@/lib/contract/report";
import type { Token } from "./tokens";

/** A match of fewer tokens is ignored, because it is likely to be chance. */
export const gramSize = 14;

/** A gram of a student's own code. */
export interface Fingerprint {
  readonly hash: number;
  /** The ids of the stages that its code may belong to. */
  readonly stages: readonly string[];
  readonly path: string;
  /** Its first and last line. */
  readonly from: number;
  readonly to: number;
  readonly isInReference: boolean;
}

/** Returns the fingerprints of the student's own code. */
export type CodeMatcher = (files: SourceFiles) => Fingerprint[];

const keywords = new Set(
  "async await break case catch class continue default delete do else extends false finally for function if in instanceof new null of return super switch this throw true try typeof undefined while yield".split(
    " ",
  ),
);

/** Drops comments and separators, which are easy to change. */
export function listCodeTokens(tokens: readonly Token[]): Token[] {
  return tokens.filter(({ kind, text }) => kind !== "comment" && text !== ";" && text !== ",");
}

/** Keywords and signs keep their text. Names and strings are easy to disguise, so they do not. */
function shapeOf({ kind, type, text }: Token): string {
  if (kind === "sign" || keywords.has(text)) return text;
  return kind === "word" ? "IdentifierName" : type;
}

function mix(hash: number, value: number): number {
  const product = Math.imul(hash + value + 1, 0x9e3779b1);
  return product ^ (product >>> 15);
}

function hashText(text: string): number {
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at));
  return hash;
}

/** The hash of each run of `size` texts, at the index of its first. */
export function hashRuns(texts: readonly string[], size: number): number[] {
  const hashes = texts.map(hashText);
  return hashes.slice(size - 1).map((_last, start) => {
    let hash = 0;
    for (let at = start; at < start + size; at++) hash = mix(hash, hashes[at]!);
    return hash;
  });
}

/** The hash of each gram, at the index of its first token. */
export function gramsOf(code: readonly Token[]): number[] {
  return hashRuns(code.map(shapeOf), gramSize);
}
