/**
 * Finds a student's own code in each stage, and measures how much of it matches the lab's reference
 * solution. Code is compared by its fingerprints, which are the hashes of its grams
 * (../basics/grams.ts).
 */
import { group, merge, sum } from "d3-array";
import type { SourceFiles } from "@/lib/contract/report";
import type { StageMap } from "@/lib/contract/stage-map";
import {
  type CodeMatcher,
  type Fingerprint,
  gramSize,
  hashCode,
  type HashedCode,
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

/** A declaration of a student's file, without its text. */
interface ReadDeclaration extends Pick<StageCode, "stages" | "path"> {
  readonly code: HashedCode;
  /** Its fingerprints, unless a declaration of its stages is pasted. */
  readonly prints: readonly Fingerprint[];
  /**
   * The last hints have most of the reference's code, but not its comments. New code with one of
   * those was taken from the reference, so the hints do not explain its stage.
   */
  readonly isPasted: boolean;
}

/**
 * Hashes the lab's own code, and returns a function that creates a matcher. A matcher remembers the
 * files that it has read last, so keep it only for one task.
 */
export function prepareCodeMatcher(
  lab: ComparedLab,
  { references, texts, stageMap }: LabSources,
): () => CodeMatcher {
  const split = createStageSplitter(lab, stageMap);
  const paths = listGradedFiles(lab).map(({ path }) => path);
  const startersOf = (path: string) => [lab.starter[path] ?? "", lab.translated?.zh[path] ?? ""];
  const starters = paths.flatMap(startersOf);
  const markStarterCode = createGivenCode(starters);
  const markGivenCode = createGivenCode([...starters, ...texts.flatMap(listSnippets)]);

  const reference = references.flatMap(split);
  const referenceGrams = new Set(reference.flatMap(({ tokens }) => hashCode(tokens).grams));
  const isPublic = (comment: string) =>
    [...starters, ...texts].some((all) => all.includes(comment));
  const referenceComments = new Set(
    reference.flatMap(listComments).filter((comment) => !isPublic(comment)),
  );

  function listPrints(
    { stages, path, code }: Pick<ReadDeclaration, "stages" | "path" | "code">,
    markGiven: typeof markGivenCode,
  ): Fingerprint[] {
    const isGiven = markGiven(code);
    const prints: Fingerprint[] = [];
    /** Among the tokens of the gram that ends at `last`. */
    let ownTokens = 0;
    for (let last = 0; last < isGiven.length; last++) {
      const first = last - gramSize + 1;
      if (!isGiven[last]) ownTokens++;
      if (first < 0) continue;
      if (ownTokens >= minOwnTokens) {
        const hash = code.grams[first]!;
        const from = code.lines[first]!;
        const to = code.lines[last]!;
        prints.push({ hash, stages, path, from, to, isInReference: referenceGrams.has(hash) });
      }
      if (!isGiven[first]) ownTokens--;
    }
    return prints;
  }

  function readDeclaration(declaration: StageCode): ReadDeclaration {
    const { stages, path, tokens } = declaration;
    const code = hashCode(tokens);
    const isPasted =
      listComments(declaration).some((comment) => referenceComments.has(comment)) &&
      markStarterCode(code).includes(false);
    const prints = listPrints({ stages, path, code }, markGivenCode);
    return { stages, path, code, prints, isPasted };
  }

  function listAllPrints(declarations: readonly ReadDeclaration[]): Fingerprint[] {
    const pasted = declarations.filter(({ isPasted }) => isPasted);
    const pastedStages = new Set(pasted.flatMap(({ stages }) => stages));
    const prints = declarations.map((each) =>
      each.stages.some((id) => pastedStages.has(id))
        ? listPrints(each, markStarterCode)
        : each.prints,
    );
    return merge(prints);
  }

  return () => {
    /** A student's attempts are measured one after another, and most files stay the same. */
    const latestByPath = new Map<string, { text: string; declarations: ReadDeclaration[] }>();

    function readFile(path: string, text = ""): readonly ReadDeclaration[] {
      if (startersOf(path).includes(text)) return [];
      const latest = latestByPath.get(path);
      if (latest?.text === text) return latest.declarations;

      const declarations = split({ [path]: text }).map(readDeclaration);
      latestByPath.set(path, { text, declarations });
      return declarations;
    }

    return (files) => listAllPrints(paths.flatMap((path) => readFile(path, files[path])));
  };
}

/**
 * By stage: the number of different fingerprints, and how many of them the reference has too. Code
 * that several stages share is counted once, under their ids with spaces between them.
 */
export type StageMatches = Readonly<Record<string, readonly [prints: number, matched: number]>>;

export function countMatches(prints: readonly Fingerprint[]): StageMatches {
  const byStages = new Map<string, { hashes: Set<number>; matched: number }>();
  // The fingerprints of a declaration share one list of stages.
  for (const [stages, together] of group(prints, (print) => print.stages)) {
    const key = stages.join(" ");
    const counts = byStages.get(key) ?? { hashes: new Set(), matched: 0 };
    byStages.set(key, counts);
    for (const { hash, isInReference } of together) {
      if (isInReference && !counts.hashes.has(hash)) counts.matched++;
      counts.hashes.add(hash);
    }
  }
  return Object.fromEntries(
    [...byStages].map(([key, { hashes, matched }]) => [key, [hashes.size, matched]]),
  );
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
