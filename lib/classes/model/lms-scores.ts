/**
 * Remembers which of a student's scores an LMS (a learning management system, such as Canvas) has
 * accepted, so that only changes are sent again. `ClassMember.ltiScores` stores them as strings:
 * `7/10 <column's URL>` or `submitted <column's URL>`. A column is one of the LMS's gradebook.
 */
import { createJsonReader } from "@/lib/db/json-column";
import type { Database } from "@/lib/db";

export interface AcceptedScores {
  /** Each column's score, as "score/maximum", by the column's URL. */
  readonly scores: Map<string, string>;
  /** The URLs of the columns in which the LMS has recorded a submission. */
  readonly submitted: Set<string>;
}

const submittedMark = "submitted";

/** The strings are stored as an array. Older rows have them as the values of an object instead. */
const readEntries = createJsonReader<string[] | Record<string, string>>("ClassMember.ltiScores");

export function parseAccepted(json: string): AcceptedScores {
  const accepted: AcceptedScores = { scores: new Map(), submitted: new Set() };
  for (const entry of Object.values(readEntries(json))) {
    const space = entry.indexOf(" ");
    const value = entry.slice(0, space);
    const url = entry.slice(space + 1);
    if (value === submittedMark) accepted.submitted.add(url);
    else accepted.scores.set(url, value);
  }
  return accepted;
}

export async function saveAccepted(
  db: Database,
  memberId: string,
  { scores, submitted }: AcceptedScores,
): Promise<void> {
  const ltiScores = JSON.stringify([
    ...[...scores].map(([url, score]) => `${score} ${url}`),
    ...[...submitted].map((url) => `${submittedMark} ${url}`),
  ]);
  await db.classMember.updateMany({ where: { id: memberId }, data: { ltiScores } });
}

/**
 * Merges values of `ltiScores`, and replaces each score with "unknown". No real score equals that,
 * so the next sync sends each column's score again, or clears it if the student has none.
 */
export function invalidateAccepted(...stored: string[]): string {
  const urls = new Set(stored.flatMap((json) => [...parseAccepted(json).scores.keys()]));
  return JSON.stringify([...urls].map((url) => `unknown ${url}`));
}
