/**
 * Merges two roster entries that turn out to belong to one person. One of them
 * is deleted, and the other gets its account, its work and the staff's decisions about it.
 */
import { group, index } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { Queryable } from "@/lib/db";
import { updateEach } from "@/lib/db/update-each";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import type { ChangeKind, Origin } from "../history/entries";
import type { MergeTargets } from "../history/merged-scores";
import { rankOf } from "../model/access";
import { findDoubleSittings, hasAnswers, type Sitting } from "../model/double-sittings";
import { invalidateAccepted, parseAccepted } from "../model/lms-scores";
import {
  describeEntry,
  type LoadedEntry,
  loadEntries,
  recordMatches,
  toStoredExtension,
} from "./match-record";
import { decisionTables, listRows, moveRows, type EntryRow, workTables } from "./entry-rows";
import { type FormerRounds, setAside } from "./rounds";
import { changeSections, excuseMissedWork, keepAssignments } from "./section-change";

/** The most merges for one call. It bounds the parameters of the queries. */
export const mergeBatchSize = 250;

/** Whose answers count if both have sat one exam. The entry is the one that remains. */
export const answerOwners = ["entry", "account"] as const;
export type AnswersOf = (typeof answerOwners)[number];

interface Merge {
  readonly from: LoadedEntry;
  readonly into: LoadedEntry;
}

interface Options extends Origin {
  readonly kind: ChangeKind;
  readonly reason?: string;
  /** Set if an instructor has confirmed the matches, and with them what the students typed. */
  readonly instructor?: Viewer;
  /** The instructor's choices, by the id of the entry that is deleted. */
  readonly answersOf?: ReadonlyMap<string, AnswersOf | undefined>;
}

/**
 * Call it inside `recordScores`. Throws `code-unknown` if a roster entry is gone or taken, and
 * `match-conflict` if both have a sitting of one exam, and nobody has chosen one.
 */
export async function mergeEntries(
  tx: Queryable,
  targets: MergeTargets,
  options: Options,
): Promise<void> {
  if (targets.size === 0) return;
  const { classId, kind, reason, instructor } = options;
  const merges = await loadMerges(tx, targets);
  const { counted, formerRounds } = await settleDoubleSittings(tx, targets, merges, options);

  const moves = merges.map((merge) => ({
    student: merge.from,
    to: sectionAfter(merge),
    isCorrection: merge.from.isUnconfirmed,
  }));
  await changeSections(tx, classId, moves);
  await mergeKeptAssignments(tx, targets, counted);
  const givenExtensions = await mergeExtensions(tx, targets);
  const movedRows = await moveAllRows(tx, targets);
  const inheritingLms = merges.filter(({ into }) => into.ltiUserId === null);
  const lmsTargets = new Map(inheritingLms.map(({ from, into }) => [from.id, into.id]));
  await moveRows(tx, "LtiEnrollment", "memberId", lmsTargets);

  await tx.classMember.deleteMany({ where: { id: { in: [...targets.keys()] } } });
  const updates = merges.map((merge) => ({
    key: merge.into.id,
    data: mergeColumns(merge, instructor !== undefined),
  }));
  await updateEach(tx, "ClassMember", "id", updates);
  if (instructor) await excuseMissedWork(tx, classId, listFirstSections(merges), instructor);

  const matches = merges.map((merge) => {
    const { from, into } = merge;
    const ownEntry = {
      ...describeEntry(from),
      rows: (movedRows.get(from.id) ?? []).map(({ id }) => id),
      givenExtensions: (givenExtensions.get(into.id) ?? []).map(toStoredExtension),
    };
    const member = { id: into.id, role: roleAfter(merge) };
    const record = { entry: describeEntry(into), ownEntry, rounds: formerRounds.get(from.id) };
    return { member, record };
  });
  await recordMatches(tx, options, { kind, reason }, matches);
}

async function loadMerges(tx: Queryable, targets: MergeTargets): Promise<Merge[]> {
  const members = index(await loadEntries(tx, [...targets].flat()), ({ id }) => id);
  return [...targets].map(([fromId, intoId]) => {
    const from = members.get(fromId);
    const into = members.get(intoId);
    if (!from || !into || into.removedAt || (from.userId && into.userId))
      throw new Problem("code-unknown");
    return { from, into };
  });
}

/** Sets aside the sittings that the instructor has decided against. Answers never give way to none. */
async function settleDoubleSittings(
  tx: Queryable,
  targets: MergeTargets,
  merges: readonly Merge[],
  { answersOf }: Options,
): Promise<{ counted: Sitting[]; formerRounds: Map<string, FormerRounds> }> {
  const counted: Sitting[] = [];
  const formerRounds = new Map<string, FormerRounds>();
  for (const { fromId, ofFrom, ofInto } of await findDoubleSittings(tx, targets)) {
    const choice = answersOf?.get(fromId);
    if (!choice) {
      const reason = merges.find(({ from }) => from.id === fromId)?.into.name;
      throw new Problem("match-conflict", { reason });
    }

    const [chosen, other] = choice === "entry" ? [ofInto, ofFrom] : [ofFrom, ofInto];
    const keepsOther = !(await hasAnswers(tx, chosen)) && (await hasAnswers(tx, other));
    const [winners, losers] = keepsOther ? [other, chosen] : [chosen, other];
    const rounds = await setAside(tx, winners, losers);
    formerRounds.set(fromId, { ...formerRounds.get(fromId), ...rounds });
    counted.push(...winners.filter(({ round }) => round >= 0));
  }
  return { counted, formerRounds };
}

const sectionAfter = ({ from, into }: Merge): string => into.section || from.section;

const roleAfter = ({ from, into }: Merge): string =>
  rankOf(from) > rankOf(into) ? from.role : into.role;

/** The students who had no section, and so were never shown the work of the one that they get. */
function listFirstSections(merges: readonly Merge[]) {
  return merges
    .filter(({ from }) => from.section === "" && from.removedAt === null)
    .map(({ from, into }) => ({
      student: { ...from, id: into.id },
      to: into.section,
    }));
}

/** The remaining entry keeps its details, and the other one fills in those that it lacks. */
function mergeColumns(merge: Merge, isConfirmed: boolean) {
  const { from, into } = merge;
  const holder = into.userId ? into : from;
  // Imports find a student by their ID, so one that the student typed needs a confirmation.
  const knownNumber = isConfirmed || !from.isUnconfirmed ? from.studentNumber : "";
  return {
    ...mergeLmsIdentities(merge),
    userId: holder.userId,
    role: roleAfter(merge),
    email: into.email || (from.user?.email ?? from.email),
    studentNumber: into.studentNumber || knownNumber,
    section: sectionAfter(merge),
    isUnconfirmed: false,
    inviteCode: holder.userId ? null : into.inviteCode,
    joinedAt: holder.joinedAt ?? (holder.userId ? new Date() : null),
    leftAt: holder.isWaiting ? null : holder.leftAt,
    accountDeletedAt: from.accountDeletedAt ?? into.accountDeletedAt,
  };
}

/** The identity in an LMS (learning management system) moves, unless the other entry has one. */
function mergeLmsIdentities({ from, into }: Merge) {
  if (into.ltiUserId === null) return { ltiUserId: from.ltiUserId, ltiScores: from.ltiScores };
  // The LMS still shows the scores that were sent before the student was removed, or the class was
  // disconnected. Marking them as unknown makes the next sync send each one again or clear it.
  const hasSentScores = parseAccepted(from.ltiScores).scores.size > 0;
  return hasSentScores ? { ltiScores: invalidateAccepted(from.ltiScores, into.ltiScores) } : {};
}

/** Returns the rows, by the entry that they came from. */
async function moveAllRows(tx: Queryable, targets: MergeTargets): Promise<Map<string, EntryRow[]>> {
  const moved: EntryRow[][] = [];
  for (const table of [...workTables, ...decisionTables]) {
    const rows = await listRows(tx, table, [...targets.keys()]);
    if (rows.length > 0) await moveRows(tx, table, "memberId", targets);
    moved.push(rows);
  }
  return group(moved.flat(), ({ memberId }) => memberId);
}

/**
 * If both have an extension for an assignment, the longer one is kept. Returns the extensions
 * that each remaining entry got.
 */
async function mergeExtensions(tx: Queryable, targets: MergeTargets) {
  const all = await tx.extension.findMany({ where: { memberId: { in: [...targets].flat() } } });
  const cellOf = (row: { memberId: string; assignmentId: string }) =>
    `${row.memberId} ${row.assignmentId}`;
  const existing = new Map(all.map((row) => [cellOf(row), row.dueAt]));
  const given = all
    .filter(({ memberId }) => targets.has(memberId))
    .map((row) => ({ ...row, memberId: targets.get(row.memberId)! }))
    .filter((row) => row.dueAt > (existing.get(cellOf(row)) ?? new Date(0)));

  for (const data of splitIntoBatches(given, 100)) {
    const cells = data.map(({ memberId, assignmentId }) => ({ memberId, assignmentId }));
    await tx.extension.deleteMany({ where: { OR: cells } });
    await tx.extension.createMany({ data });
  }
  return group(given, ({ memberId }) => memberId);
}

/**
 * Gives the remaining entries the assignments that the students keep from another section.
 * @param counted the sittings that count, where both entries have one
 */
async function mergeKeptAssignments(
  tx: Queryable,
  targets: MergeTargets,
  counted: readonly Sitting[],
): Promise<void> {
  const select = { memberId: true, assignment: { select: { id: true, item: true } } } as const;
  const ofDeleted = { memberId: { in: [...targets.keys()] } };
  const toRemaining = <Row extends { memberId: string }>(row: Row): Row => ({
    ...row,
    memberId: targets.get(row.memberId) ?? row.memberId,
  });

  // If the remaining entry has an override or an excuse for an item, the student stays with that
  // assignment. So a kept assignment of the same item is not moved.
  const adjustments = await tx.adjustment.findMany({
    where: { memberId: { in: [...targets.values()] }, undoneAt: null },
    select,
  });
  const decided = new Set(adjustments.map((row) => `${row.memberId} ${row.assignment.item}`));
  const kept = (await tx.keptAssignment.findMany({ where: ofDeleted, select }))
    .map(toRemaining)
    .filter((row) => !decided.has(`${row.memberId} ${row.assignment.item}`));

  // An exam that the student has started always stays theirs, or they could sit another section's.
  const ofBoth = { memberId: { in: [...targets].flat() } };
  const started = await tx.examSitting.findMany({
    where: {
      ...ofBoth,
      round: { gte: 0 },
      startedAt: { not: null },
      assignment: { section: { not: "" } },
    },
    select,
    orderBy: { startedAt: "asc" },
  });
  await keepAssignments(tx, [...kept, ...[...counted, ...started].map(toRemaining)]);
}
