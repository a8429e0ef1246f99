/** Finds the submissions that have no verdict about the student yet. */
import { group } from "d3-array";
import type { ClassSite, Member } from "../model/access";
import type { Work } from "./result";
import { everyClass, type LabSummary } from "./summary";

export type Undecided = NonNullable<Work["undecided"]>;

/** By `<user id> <lab>`, oldest first. There are few of them, so the queries start from their status. */
export async function loadUndecided(
  { db }: ClassSite,
  classId: string,
  only?: Member,
): Promise<Map<string, Undecided[]>> {
  const sender = only
    ? { userId: only.userId ?? "" }
    : { user: { memberships: { some: { classId } } } };
  // A re-grade's copy of an attempt is not work that the student is waiting for. Before release 1.1 it was.
  const whose = { ...sender, regradeOf: { none: { copied: true, classId: { not: everyClass } } } };
  const select = { userId: true, lab: true, createdAt: true } as const;
  const [waiting, errors] = await Promise.all([
    db.submission.findMany({ where: { status: { in: ["queued", "running"] }, ...whose }, select }),
    db.grade.findMany({
      where: { verdict: "error", submission: whose },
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

/** A submission that the site failed to grade stops mattering once a later one has been graded. */
export function firstUndecided(
  all: readonly Undecided[] | undefined,
  lab: LabSummary | undefined,
  visibleUntil: number,
): Undecided | undefined {
  return all?.find(
    ({ hold, at }) => at <= visibleUntil && (hold === "verifying" || at > (lab?.lastAt ?? 0)),
  );
}
