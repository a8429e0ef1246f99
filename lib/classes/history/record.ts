/**
 * Records in a class's history which scores a change by the staff affects. The scores are read
 * before and after the change, in one transaction and with the same value of `now`. So a student's
 * concurrent work, or a due date that passes, is never attributed to the change.
 *
 * An item is a piece of work that can be assigned.
 */
import { group } from "d3-array";
import type { Queryable } from "@/lib/db";
import { runInSnapshot } from "@/lib/db/snapshot";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { runJobs } from "../basics/jobs";
import type { ClassSite } from "../model/access";
import type { Gradebook } from "../scoring/gradebook";
import { refreshStudentGradeCaches } from "../scoring/grade-cache";
import { selectArrivedGrades, storeArrivedGrades } from "./awaited-grades";
import { type MergeTargets, prepareMergeComparison } from "./merged-scores";
import {
  compareScores,
  compareTotals,
  loadScores,
  type AffectedScores,
  type ScoreDifference,
  selectStudents,
  storeDifferences,
} from "./scores";

interface Options extends AffectedScores {
  /** The exam that the change will lock. */
  readonly examId?: string | undefined;
  /** Set if the change merges entries of `memberIds` into others. */
  readonly mergedInto?: MergeTargets | undefined;
  /** An entry that the change frees. Its scores were an account's, which its next holder must not read. */
  readonly freedId?: string;
  /** Set to record the changed total even of a student whose changed scores explain it. */
  readonly listsEveryTotal?: boolean;
  /** Throws to roll the change back. */
  readonly check?:
    ((inside: ClassSite, before: Gradebook, after: Gradebook) => Promise<void> | void) | undefined;
}

/**
 * Runs `work` while the class is locked, so that its changes take turns. It first records the
 * effect of the re-grades that have finished, which must not be attributed to `work`.
 */
async function lockHistory<Context extends ClassSite, Output>(
  site: Context,
  options: Options,
  work: (inside: Context, now: number) => Promise<Output>,
): Promise<Output> {
  const { classId: id, examId } = options;
  // Verifying new grades is slow, and SQLite runs no other query during a transaction.
  await refreshStudentGradeCaches(site, selectStudents(options));
  return runInSnapshot(site.db, async (db) => {
    // Writing the class's row, without changing it, takes the lock.
    const { count } = await db.class.updateMany({ where: { id }, data: { id } });
    if (count === 0) throw new Problem("not-found");
    // The exam's row is written each time a student starts the exam, which can conflict with this
    // transaction and force a retry. Locking it now makes that happen before the slow reading of
    // scores.
    if (examId)
      await db.exam.updateMany({ where: { id: examId, classId: id }, data: { id: examId } });
    const inside = { ...site, db };
    const now = Date.now();
    await storeArrivedGrades(inside, options, now);
    return work(inside, now);
  });
}

/**
 * Makes a change in one transaction, and adds the scores that it moved to the entries that it adds.
 * @param change may run more than once, and must use the database that it is given
 */
export function recordScores<Context extends ClassSite, Output>(
  site: Context,
  options: Options,
  change: (inside: Context) => Promise<Output>,
): Promise<Output> {
  const { classId, mergedInto } = options;
  // After a merge, the student's scores are in the entry that remains.
  const memberIds = options.memberIds?.map((id) => mergedInto?.get(id) ?? id);
  const affectedAfter = { ...options, memberIds };
  return lockHistory(site, options, async (inside, now) => {
    const { db } = inside;
    // The change adds its own entries. They are found by comparing the newest ones before
    // and after.
    const existing = await loadEntriesSince(db, classId, now);
    const before = await loadScores(inside, options, now);
    const compare = mergedInto
      ? await prepareMergeComparison(inside, classId, mergedInto, now)
      : compareScores;
    const output = await change(inside);
    const after = await loadScores(inside, affectedAfter, now);
    await options.check?.(inside, before, after);

    const existingIds = new Set(existing.map(({ id }) => id));
    const recent = await loadEntriesSince(db, classId, now);
    const findEntry = createEntryFinder(recent.filter(({ id }) => !existingIds.has(id)));
    const scores = compare(before, after);
    const explaining = options.listsEveryTotal ? [] : scores;
    const totals = canCompareTotals(options)
      ? findUnexplainedTotals(before, after, explaining)
      : [];
    const stored = [...scores, ...totals].filter(({ memberId }) => memberId !== options.freedId);
    await storeDifferences(db, stored, findEntry);
    await linkAdjustments(db, affectedAfter, now, findEntry);
    return output;
  });
}

function loadEntriesSince(db: Queryable, classId: string, since: number) {
  return db.classChange.findMany({ where: { classId, createdAt: { gte: new Date(since) } } });
}

/**
 * Returns a function that finds the entry that names a member, or else the one for the whole class.
 */
function createEntryFinder(
  entries: readonly { id: string; memberId: string | null }[],
): (memberId: string) => string {
  const idsByMember = new Map(entries.map(({ id, memberId }) => [memberId, id]));
  const classEntryId = idsByMember.get(null);
  return (memberId) => {
    const id = idsByMember.get(memberId) ?? classEntryId;
    if (!id) throw new Error(`A score of member ${memberId} changed without a history entry.`);
    return id;
  };
}

/**
 * Totals are comparable only if both readings have all of the class's items, and the same entries.
 */
function canCompareTotals({ items, mergedInto }: Options): boolean {
  const hasAllItems = items === undefined;
  const hasSameEntries = mergedInto === undefined;
  return hasAllItems && hasSameEntries;
}

/**
 * Lists the changed totals of students who have no changed score. That happens, for example, when
 * the weights of the categories change. Other students' totals need no record of their own.
 */
function findUnexplainedTotals(
  before: Gradebook,
  after: Gradebook,
  changedScores: readonly ScoreDifference[],
): ScoreDifference[] {
  const explained = new Set(changedScores.map(({ memberId }) => memberId));
  return compareTotals(before, after).filter(({ memberId }) => !explained.has(memberId));
}

/** Attaches the overrides, excuses and marks that a change has added to its entries. */
async function linkAdjustments(
  db: Queryable,
  affected: AffectedScores,
  since: number,
  findEntry: (memberId: string) => string,
): Promise<void> {
  const added = await db.adjustment.findMany({
    where: {
      member: selectStudents(affected),
      changeId: null,
      createdAt: { gte: new Date(since) },
    },
    select: { id: true, memberId: true },
  });
  for (const [changeId, adjustments] of group(added, ({ memberId }) => findEntry(memberId))) {
    const ids = adjustments.map(({ id }) => id);
    for (const batch of splitIntoBatches(ids, 250))
      await db.adjustment.updateMany({ where: { id: { in: batch } }, data: { changeId } });
  }
}

/** Records the effect of finished re-grades and replays in one class. */
export async function recordArrivedGrades(
  site: ClassSite,
  affected: AffectedScores,
): Promise<void> {
  const arrived = await site.db.awaitedGrade.findFirst({ where: selectArrivedGrades(affected) });
  // Taking the lock records the grades, so there is no other work to do under it.
  if (arrived) await lockHistory(site, affected, () => Promise.resolve());
}

export async function recordAllArrivedGrades(site: ClassSite, signal?: AbortSignal): Promise<void> {
  const arrived = await site.db.awaitedGrade.findMany({
    where: selectArrivedGrades(),
    select: { change: { select: { classId: true } } },
  });
  const classIds = new Set(arrived.map(({ change }) => change.classId));
  const jobs = [...classIds].map((classId) => ({
    description: `add new grades to the history of class ${classId}`,
    run: () =>
      recordArrivedGrades(site, { classId }).catch(() => recordOneByOne(site, classId, signal)),
  }));
  await runJobs(jobs, signal);
}

/** One student's damaged row must not keep their classmates' grades out of the history. */
async function recordOneByOne(
  site: ClassSite,
  classId: string,
  signal?: AbortSignal,
): Promise<void> {
  const where = selectStudents({ classId });
  const students = await site.db.classMember.findMany({ where, select: { id: true } });
  const jobs = students.map(({ id }) => ({
    description: `add the new grades of member ${id} to the history of class ${classId}`,
    run: () => recordArrivedGrades(site, { classId, memberIds: [id] }),
  }));
  await runJobs(jobs, signal);
}
