/**
 * Finds the submissions that are undecided: they are still in the queue, or the site failed to
 * grade them. Such work must not count as missing.
 */
import { group } from "d3-array";
import type { ClassSite, Member } from "../model/access";
import type { Work } from "./result";
import { everyClass, type LabSummary } from "./summary";
import { userIdsOf } from "./visible-attempts";

export type Undecided = NonNullable<Work["undecided"]>;

/**
 * Returns a class's undecided submissions, or `only` some members', by `<user id> <lab>` and oldest first.
 * Few submissions are undecided, so the queries select by status instead of reading each student's
 * submissions.
 */
export async function loadUndecided(
  { db }: ClassSite,
  classId: string,
  only?: readonly Member[],
): Promise<Map<string, Undecided[]>> {
  const sender = only
    ? { userId: { in: userIdsOf(only) } }
    : { user: { memberships: { some: { classId } } } };
  // A re-grade copies a submission, and the student is not waiting for that copy. The copies from
  // before release 1.1, which belong to every class, still count as the student's own.
  const ownWork = {
    ...sender,
    regradeOf: { none: { copied: true, classId: { not: everyClass } } },
  };
  const select = { userId: true, lab: true, createdAt: true } as const;
  const [waiting, errors] = await Promise.all([
    db.submission.findMany({
      where: { status: { in: ["queued", "running"] }, ...ownWork },
      select,
    }),
    db.grade.findMany({
      where: { verdict: "error", submission: ownWork },
      select: { submission: { select } },
    }),
  ]);
  const all = [
    ...waiting.map((row) => ({ ...row, hold: "verifying" as const })),
    ...errors.map(({ submission }) => ({ ...submission, hold: "unverified" as const })),
  ].map((row) => ({ ...row, at: row.createdAt.getTime() }));
  return group(
    all.sort((a, b) => a.at - b.at),
    ({ userId, lab }) => `${userId} ${lab}`,
  );
}

/**
 * The oldest undecided submission that still matters. One that the site failed to grade stops
 * mattering once a later one has been graded.
 * @param visibleUntil the class sees nothing after this time
 */
export function firstUndecided(
  all: readonly Undecided[] | undefined,
  lab: LabSummary | undefined,
  visibleUntil: number,
): Undecided | undefined {
  const lastGradedAt = lab?.lastAt ?? 0;
  const visible = all?.filter(({ at }) => at <= visibleUntil);
  return visible?.find(({ hold, at }) => hold === "verifying" || at > lastGradedAt);
}
