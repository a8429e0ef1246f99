/**
 * Remembers which scores an LMS has accepted for one student, so that only changes are sent again.
 * `ClassMember.ltiScores` stores them as strings: `7/10 <column's URL>` or `submitted <column's
 * URL>`.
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

/** Older connections have the same strings as the values of an object. */
const readEntries = createJsonReader<string[] | Record<string, string>>("ClassMember.ltiScores");

export function parseAccepted(json: string): AcceptedScores {
  const accepted: AcceptedScores = { scores: new Map(), submitted: new Set() };
  for (const entry of Object.values(readEntries(json))) {
    const space = entry.indexOf(" ");
    const [value, url] = [entry.slice(0, space), entry.slice(space + 1)];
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

/** Merges stored values and marks their scores as unknown, so that each column is sent again or emptied. */
export function invalidateAccepted(...stored: string[]): string {
  const urls = new Set(stored.flatMap((json) => [...parseAccepted(json).scores.keys()]));
  return JSON.stringify([...urls].map((url) => `unknown ${url}`));
}
