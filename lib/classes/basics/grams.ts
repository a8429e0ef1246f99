/** Hashes source code for finding copies. A gram is a run of tokens, without names and layout. */
import type { SourceFiles } from "@/lib/contract/report";
import type { Token } from "./tokens";

/** A match of fewer tokens is ignored, because it is likely to be chance. */
export const gramSize = 14;

/** Hints also dictate single calls, which are shorter than a gram. Such a phrase must match by name. */
export const phraseSize = 4;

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

/** Comments and separators do not count, because they are easy to change. */
function isCode({ kind, text }: Token): boolean {
  return kind !== "comment" && text !== ";" && text !== ",";
}

const nameShape = hashText("IdentifierName");

/** Names and literals are easy to disguise, so only their type counts. Keywords and signs have none. */
function findDisguisedShape({ kind, type, text }: Token): number | undefined {
  if (kind === "sign" || keywords.has(text)) return undefined;
  return kind === "word" ? nameShape : hashText(type);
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

/** The hash of each run of `size` hashes, at the index of its first. */
function hashRuns(hashes: readonly number[], size: number): number[] {
  const runs: number[] = [];
  for (let start = 0; start + size <= hashes.length; start++) {
    let hash = 0;
    for (let at = start; at < start + size; at++) hash = mix(hash, hashes[at]!);
    runs.push(hash);
  }
  return runs;
}

/** Code without its comments and separators. Each hash is at the index of its first token. */
export interface HashedCode {
  /** The line of each token. */
  readonly lines: readonly number[];
  readonly grams: readonly number[];
  readonly phrases: readonly number[];
}

export function hashCode(tokens: readonly Token[]): HashedCode {
  const lines: number[] = [];
  const shapes: number[] = [];
  const texts: number[] = [];
  for (const token of tokens) {
    if (!isCode(token)) continue;
    const text = hashText(token.text);
    lines.push(token.line);
    shapes.push(findDisguisedShape(token) ?? text);
    texts.push(text);
  }
  return { lines, grams: hashRuns(shapes, gramSize), phrases: hashRuns(texts, phraseSize) };
}
