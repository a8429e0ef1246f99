/**
 * Finds a student's own code in each stage, and measures how much of it matches the lab's reference
 * solution. Code is compared by its fingerprints, which are the hashes of its grams
 * (../basics/grams.ts).
 */
import { sum } from "d3-array";
import type { SourceFiles } from "@/lib/contract/report";
import type { StageMap } from "@/lib/contract/stage-map";
import {
  type CodeMatcher,
  type Fingerprint,
  gramSize,
  gramsOf,
  listCodeTokens,
} from "../basics/grams";
import {
  type ComparedLab,
  createStageSplitter,
  listGradedFiles,
  type StageCode,
} from "./code-by-stage";
import { createGivenCode, listSnippets } from "./given-code";

/** A submission is flagged if the reference has at least this share of its fingerprints. */
export const mostlyReference = 0.85;
/** With fewer fingerprints, which is about five lines of own code, honest solutions can agree. */
const minPrints = 45;
/** A gram is a fingerprint if the student has written at least this many of its tokens. */
const minOwnTokens = 9;
/** A shorter comment, in bytes, could be the same by chance. */
const minCommentLength = 30;

export interface LabSources {
  /** The reference solution, with its comments in each language. */
  readonly references: readonly SourceFiles[];
  /** The Markdown of the instructions and the hints, in each language. */
  readonly texts: readonly string[];
  readonly stageMap: StageMap;
}

/** Leaves out the comments above a declaration of the starter, which an earlier starter may have had. */
function listComments({ tokens, isHelper }: StageCode): string[] {
  const start = isHelper ? 0 : tokens.findIndex(({ kind }) => kind !== "comment");
  return tokens
    .slice(start)
    .filter(({ kind }) => kind === "comment")
    .map(({ text }) => text.replace(/^[/*\s]+/, "").trimEnd())
    .filter((text) => Buffer.byteLength(text) >= minCommentLength);
}

export function createCodeMatcher(
  lab: ComparedLab,
  { references, texts, stageMap }: LabSources,
): CodeMatcher {
  const split = createStageSplitter(lab, stageMap);
  const starters = listGradedFiles(lab).flatMap(({ path }) => [
    lab.starter[path] ?? "",
    lab.translated?.zh[path] ?? "",
  ]);
  const markStarterCode = createGivenCode(starters);
  const markGivenCode = createGivenCode([...starters, ...texts.flatMap(listSnippets)]);

  const reference = references.flatMap(split);
  const referenceGrams = new Set(
    reference.flatMap(({ tokens }) => gramsOf(listCodeTokens(tokens))),
  );
  const isPublic = (comment: string) =>
    [...starters, ...texts].some((all) => all.includes(comment));
  const referenceComments = new Set(
    reference.flatMap(listComments).filter((comment) => !isPublic(comment)),
  );

  /**
   * The last hints have most of the reference's code, but not its comments. New code with one of
   * those was taken from the reference, so the hints do not explain its stage.
   */
  function isPasted(declaration: StageCode): boolean {
    if (!listComments(declaration).some((comment) => referenceComments.has(comment))) return false;
    return markStarterCode(listCodeTokens(declaration.tokens)).includes(false);
  }

  return (files) => {
    const declarations = split(files);
    const pasted = declarations.filter(isPasted);
    const pastedStages = new Set(pasted.flatMap(({ stages }) => stages));

    return declarations.flatMap(({ stages, path, tokens }) => {
      const code = listCodeTokens(tokens);
      const isInPastedStage = stages.some((id) => pastedStages.has(id));
      const isGiven = isInPastedStage ? markStarterCode(code) : markGivenCode(code);
      return gramsOf(code).flatMap((hash, start) => {
        const own = isGiven.slice(start, start + gramSize).filter((each) => !each);
        if (own.length < minOwnTokens) return [];

        const from = code[start]!.line;
        const to = code[start + gramSize - 1]!.line;
        return { hash, stages, path, from, to, isInReference: referenceGrams.has(hash) };
      });
    });
  };
}

/**
 * By stage: the number of different fingerprints, and how many of them the reference has too. Code
 * that several stages share is counted once, under their ids with spaces between them.
 */
export type StageMatches = Readonly<Record<string, readonly [prints: number, matched: number]>>;

export function countMatches(prints: readonly Fingerprint[]): StageMatches {
  const counts = new Map<string, [number, number]>();
  const seen = new Set<string>();
  for (const { hash, stages, isInReference } of prints) {
    const key = stages.join(" ");
    if (seen.has(`${hash} ${key}`)) continue;
    seen.add(`${hash} ${key}`);

    const [all, matched] = counts.get(key) ?? [0, 0];
    counts.set(key, [all + 1, matched + Number(isInReference)]);
  }
  return Object.fromEntries(counts);
}

/**
 * The share of these stages' own code that matches the reference, from 0 to 1. It is undefined if
 * that code is too short to compare.
 */
export function findReferenceShare(
  matches: StageMatches,
  stages: readonly string[],
): number | undefined {
  const counts = Object.entries(matches).filter(([key]) =>
    key.split(" ").some((id) => stages.includes(id)),
  );
  const prints = sum(counts, ([, [all]]) => all);
  return prints < minPrints ? undefined : sum(counts, ([, [, matched]]) => matched) / prints;
}
