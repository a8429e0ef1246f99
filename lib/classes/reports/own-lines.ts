/** Finds the lines of a submission that the student wrote, by comparing it with their starter. */
import { least, range } from "d3-array";
import { diffArrays } from "diff";
import type { SourceFiles } from "@/lib/contract/report";
import { isStarterLine } from "@/lib/contract/stage-code";
import { readStarters } from "@/lib/progress/drafts";
import type { Scope } from "../model/access";
import type { AttemptDetail } from "./attempts";

/** A diff's time grows with the lines times the edits, and students choose its input. */
export const maxEditLength = 1000;
const maxDiffLines = 3000;

export interface OwnLines {
  /** The numbers of the lines that the student added or changed, counted from 1. */
  readonly lines: readonly number[];
  /** If this is false, the student may have begun from another starter, and not have written them. */
  readonly isStarterKnown: boolean;
}

export interface Starters {
  /** The starters that the student's draft has recorded. */
  readonly recorded: readonly SourceFiles[];
  /** Today's starter, in each language. */
  readonly current: readonly SourceFiles[];
}

/** The starters from which an attempt may have been written. `getAttempt` has checked access. */
export async function loadStarters(
  { db, catalog }: Scope,
  { student, attempt }: Pick<AttemptDetail, "student" | "attempt">,
): Promise<Starters> {
  const lab = catalog.labs.get(attempt.lab);
  return {
    recorded: student.userId ? await readStarters(db.$sql, student.userId, attempt.lab) : [],
    current: lab ? [lab.starter, lab.translated?.zh ?? {}] : [],
  };
}

/** Compares a file with the starter that is closest to it. Indentation and blank lines don't count. */
export function findOwnLines(path: string, text: string, starters: Starters): OwnLines {
  const written = splitLines(text);
  const candidates = [...starters.recorded, ...starters.current]
    .filter((starter) => Object.hasOwn(starter, path))
    .map((starter) => splitLines(starter[path]!));
  const countDifferences = (candidate: readonly string[]): number =>
    listMissing(written, candidate).length + listMissing(candidate, written).length;
  const closest = least(candidates, countDifferences) ?? [];

  // Indentation helps to match closing braces, unless the student has reformatted the starter.
  const diffs = [listAdded(written, closest), listAdded(dedent(written), dedent(closest))];
  const added = least(diffs, ({ length }) => length)!;
  const isRecorded = starters.recorded.some((starter) => Object.hasOwn(starter, path));
  // A draft can lack its real starter, if that was replaced before drafts kept their first one.
  const hasOtherStarter = listMissing(written, closest).some((at) => isStarterLine(written[at]!));
  return {
    lines: added.map((index) => index + 1),
    isStarterKnown: added.length === 0 || (isRecorded && !hasOtherStarter),
  };
}

function splitLines(text: string): string[] {
  return text.split("\n").map((line) => line.trimEnd());
}

function dedent(lines: readonly string[]): string[] {
  return lines.map((line) => line.trimStart());
}

/** The indexes of the lines that `others` has nowhere, with any indentation. */
function listMissing(lines: readonly string[], others: readonly string[]): number[] {
  const known = new Set(["", ...dedent(others)]);
  return range(lines.length).filter((index) => !known.has(lines[index]!.trimStart()));
}

/** The indexes of the lines that a diff adds to the starter, except for blank ones. */
function listAdded(written: string[], starter: string[]): number[] {
  const isTooLong = Math.max(written.length, starter.length) > maxDiffLines;
  const changes = isTooLong ? undefined : diffArrays(starter, written, { maxEditLength });
  if (!changes) return listMissing(written, starter);
  const remaining = changes.filter(({ removed }) => !removed);
  const isAdded = remaining.flatMap(({ value, added }) => value.map(() => added));
  return range(written.length).filter((index) => isAdded[index] && written[index] !== "");
}
