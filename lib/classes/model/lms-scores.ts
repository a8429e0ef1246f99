/**
 * Remembers what an LMS (a learning management system, such as Canvas) has in a student's cells, so
 * that only changes are sent, and a grade that somebody typed there is told from our own score.
 * `ClassMember.ltiScores` stores strings, each of which ends with the URL of a column in the LMS's
 * gradebook: `7/10 <URL>`, `unknown:7/10|8/10 <URL>`, `typed:9/10 <URL>` or `submitted <URL>`.
 */
import { createJsonReader } from "@/lib/db/json-column";
import type { Queryable } from "@/lib/db";

/** Each is keyed by the columns' URLs. A grade is written as "score/maximum". */
export interface AcceptedScores {
  /** The scores that the LMS has accepted. See also {@link asUncertain}. */
  readonly scores: Map<string, string>;
  /** The grades that somebody has typed in the LMS. It is "" if they have emptied the cell. */
  readonly typed: Map<string, string>;
  /** The columns in which the LMS has recorded a submission. */
  readonly submitted: Set<string>;
}

const submittedMark = "submitted";
const typedMark = "typed:";
/** Releases before 2.0 stored it without a score. */
const uncertainMark = /^unknown:?/;

export const isUncertain = (score: string): boolean => uncertainMark.test(score);

/** The scores of ours that a cell may have, according to its record. */
export const listPossible = (score = ""): string[] =>
  score.replace(uncertainMark, "").split("|").filter(Boolean);

/**
 * Says that a cell has one of these scores of ours, or is empty. No real score equals the result, so
 * the next round sends the student's score again, or empties the cell if they have none.
 */
export function asUncertain(...scores: (string | undefined)[]): string {
  const possible = new Set(scores.flatMap((score) => listPossible(score)));
  return `unknown:${[...possible].join("|")}`;
}

/** The strings are stored as an array. Older rows have them as the values of an object instead. */
const readEntries = createJsonReader<string[] | Record<string, string>>("ClassMember.ltiScores");

export function parseAccepted(json: string): AcceptedScores {
  const accepted: AcceptedScores = { scores: new Map(), typed: new Map(), submitted: new Set() };
  for (const entry of Object.values(readEntries(json))) {
    const space = entry.indexOf(" ");
    const value = entry.slice(0, space);
    const url = entry.slice(space + 1);
    if (value === submittedMark) accepted.submitted.add(url);
    else if (value.startsWith(typedMark)) accepted.typed.set(url, value.slice(typedMark.length));
    else accepted.scores.set(url, value);
  }
  return accepted;
}

export async function saveAccepted(
  db: Queryable,
  memberId: string,
  { scores, typed, submitted }: AcceptedScores,
): Promise<void> {
  const ltiScores = JSON.stringify([
    ...[...scores].map(([url, score]) => `${score} ${url}`),
    ...[...typed].map(([url, grade]) => `${typedMark}${grade} ${url}`),
    ...[...submitted].map((url) => `${submittedMark} ${url}`),
  ]);
  await db.classMember.updateMany({ where: { id: memberId }, data: { ltiScores } });
}

/** Selects the members for whom the LMS has a typed grade. */
export const withTypedGrades = { ltiScores: { contains: `"${typedMark}` } } as const;

/** Merges values of `ltiScores`, and makes each score uncertain. */
export function invalidateAccepted(...stored: string[]): string {
  const merged = new Map<string, string>();
  for (const [url, score] of stored.flatMap((json) => [...parseAccepted(json).scores]))
    merged.set(url, asUncertain(merged.get(url), score));
  return JSON.stringify([...merged].map(([url, score]) => `${score} ${url}`));
}
