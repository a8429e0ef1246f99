/**
 * Records which scores a change moves. The scores are read before and after the change, in one
 * transaction and for the same moment. So the change is never blamed for a student's concurrent
 * work, or for a due date that passes.
 */
import { group } from "d3-array";
import type { Queryable } from "@/lib/db";
import { runInSnapshot } from "@/lib/db/snapshot";
import { Problem } from "@/lib/i18n/problem";
import { batches } from "../basics/batches";
import type { ClassSite } from "../model/access";
import type { Gradebook } from "../scoring/gradebook";
import { refreshStudentTranscripts } from "../scoring/transcripts";
import { selectArrivedGrades, storeArrivedGrades } from "./awaited-grades";
import { prepareMergeComparison } from "./merged-scores";
import {
  compareScores,
  compareTotals,
  loadScores,
  type Reach,
  selectStudents,
  storeDifferences,
} from "./scores";

interface Options extends Reach {
  /** The exam that the change will lock. */
  readonly examId?: string | undefined;
  /** Set if the change merges the only seat of `memberIds` into this one. */
  readonly mergedInto?: string;
  /** Throws to roll the change back. */
  readonly check?: ((before: Gradebook, after: Gradebook) => void) | undefined;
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
  await refreshStudentTranscripts(site, selectStudents(options));
  return runInSnapshot(site.db, async (db) => {
    const { count } = await db.class.updateMany({ where: { id }, data: { id } });
    if (count === 0) throw new Problem("not-found");
    // Each start of a sitting writes this row. A conflict costs least before any score is read.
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
  // After a merge, the student's scores are in the seat that remains.
  const reachAfter = mergedInto ? { classId, memberIds: [mergedInto] } : options;
  return lockHistory(site, options, async (inside, now) => {
    const { db } = inside;
    // The change adds its own entries. They are found by comparing the newest ones before and after.
    const recent = { where: { classId, createdAt: { gte: new Date(now) } } };
    const earlier = new Set((await db.classChange.findMany(recent)).map(({ id }) => id));
    const before = await loadScores(inside, options, now);
    const compare = mergedInto
      ? await prepareMergeComparison(inside, classId, mergedInto, now)
      : compareScores;
    const output = await change(inside);
    const after = await loadScores(inside, reachAfter, now);
    options.check?.(before, after);

    const added = (await db.classChange.findMany(recent)).filter(({ id }) => !earlier.has(id));
    const entryIds = new Map(added.map(({ id, memberId }) => [memberId, id]));
    /** The entry that names the member, or else the one for the whole class. */
    function findEntry(memberId: string): string {
      const id = entryIds.get(memberId) ?? entryIds.get(null);
      if (!id) throw new Error(`A score of member ${memberId} changed without a history entry.`);
      return id;
    }
    const scores = compare(before, after);
    // A total is recorded only if no score explains it, as after a change of weights.
    const explained = new Set(scores.map(({ memberId }) => memberId));
    const totals = options.items || mergedInto ? [] : compareTotals(before, after);
    const unexplained = totals.filter(({ memberId }) => !explained.has(memberId));
    await storeDifferences(db, [...scores, ...unexplained], findEntry);
    await linkAdjustments(db, reachAfter, now, findEntry);
    return output;
  });
}

/** Attaches the overrides, excuses and marks that a change has added to its entries. */
async function linkAdjustments(
  db: Queryable,
  reach: Reach,
  since: number,
  findEntry: (memberId: string) => string,
): Promise<void> {
  const added = await db.adjustment.findMany({
    where: { member: selectStudents(reach), changeId: null, createdAt: { gte: new Date(since) } },
    select: { id: true, memberId: true },
  });
  for (const [changeId, adjustments] of group(added, ({ memberId }) => findEntry(memberId))) {
    const ids = adjustments.map(({ id }) => id);
    for (const batch of batches(ids, 250))
      await db.adjustment.updateMany({ where: { id: { in: batch } }, data: { changeId } });
  }
}

/** Records the effect of finished re-grades and replays, by default in all classes. */
export async function recordArrivedGrades(site: ClassSite, reach?: Reach): Promise<void> {
  const arrived = await site.db.awaitedGrade.findMany({
    where: selectArrivedGrades(reach),
    select: { change: { select: { classId: true } } },
  });
  for (const id of new Set(arrived.map(({ change }) => change.classId)))
    await lockHistory(site, { ...reach, classId: id }, () => Promise.resolve());
}
