/**
 * Moves students between sections, which can have different assignments of the same item (such as a
 * lab or an exam). A student keeps each assignment that they have started, with its dates and
 * points. They get no zero for an assignment of the new section that was due before they moved.
 */
import { group } from "d3-array";
import type { Viewer } from "@/lib/auth/viewer";
import type { Queryable } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/class-grades";
import { splitIntoBatches } from "../basics/batches";
import { isPastDue } from "../basics/time";
import type { Member } from "../model/access";
import { type AssignmentRow, loadAssignmentRows } from "../model/assignment-rows";
import { appliesTo } from "../model/audience";
import { isExam } from "../model/kinds";
import { loadBegunLabWork } from "./begun-stages";

export interface Move {
  /** The student, with their section before the move. */
  readonly student: Pick<Member, "id" | "userId" | "section" | "accountDeletedAt"> &
    Partial<Pick<Member, "isUnconfirmed" | "joinedAt">>;
  /** The new section. */
  readonly to: string;
  /** Set if the student was always in the new section, and only chose the wrong one when joining. */
  readonly isCorrection?: boolean;
}

/**
 * Decides which assignments the students keep. The caller then stores their new sections, in the
 * same transaction.
 * @param instructor if given, the students are excused, in this instructor's name, from work that
 * only the new section has and that is already past due
 */
export async function changeSections(
  tx: Queryable,
  classId: string,
  moves: readonly Move[],
  instructor?: Viewer,
): Promise<void> {
  for await (const { batch, changes, work, now } of planMoves(tx, classId, moves)) {
    const kept = await keepOrSwitch(tx, changes, work, now);
    const excuses = instructor ? listExcuses(changes, work, instructor, now) : [];
    const memberId = { in: batch.map(({ student }) => student.id) };
    await tx.keptAssignment.deleteMany({ where: { memberId } });
    await tx.keptAssignment.createMany({ data: kept });
    await tx.adjustment.createMany({ data: excuses });
  }
}

/** Adds only the excuses of {@link changeSections}, for students whose other work is settled. */
export async function excuseMissedWork(
  tx: Queryable,
  classId: string,
  moves: readonly Move[],
  instructor: Viewer,
): Promise<void> {
  for await (const { changes, work, now } of planMoves(tx, classId, moves))
    await tx.adjustment.createMany({ data: listExcuses(changes, work, instructor, now) });
}

/** Lets students keep assignments. Each replaces any earlier one of the same item. */
export async function keepAssignments(
  tx: Queryable,
  rows: readonly { memberId: string; assignment: { id: string; item: string } }[],
): Promise<void> {
  const latest = new Map(rows.map((row) => [`${row.memberId} ${row.assignment.item}`, row]));
  for (const batch of splitIntoBatches([...latest.values()], 100)) {
    const OR = batch.map(({ memberId, assignment: { item } }) => ({
      memberId,
      assignment: { item },
    }));
    const data = batch.map(({ memberId, assignment }) => ({
      memberId,
      assignmentId: assignment.id,
    }));
    await tx.keptAssignment.deleteMany({ where: { OR } });
    await tx.keptAssignment.createMany({ data });
  }
}

/** Yields batches of the moves, each with the assignments that differ and the students' work. */
async function* planMoves(tx: Queryable, classId: string, moves: readonly Move[]) {
  const actualMoves = moves.filter(({ student, to }) => student.section !== to);
  if (actualMoves.length === 0) return;
  const rows = (await loadAssignmentRows(tx, classId)).filter(({ section }) => section !== "");
  if (rows.length === 0) return;
  const assignmentsByItem = [...group(rows, ({ item }) => item).values()];
  const now = Date.now();
  for (const batch of splitIntoBatches(actualMoves, 250)) {
    const work = await loadWork(tx, batch, rows);
    const changes = batch.flatMap((move) => listItemChanges(move, assignmentsByItem));
    yield { batch, changes, work, now };
  }
}

/**
 * An item whose assignment differs between a student's old and new section. One of the two sections
 * may have no assignment of it.
 */
interface ItemChange extends Move {
  /** The item's assignment in the old section. */
  readonly current: AssignmentRow | undefined;
  /** The item's assignment in the new section. */
  readonly next: AssignmentRow | undefined;
}

function listItemChanges(move: Move, assignmentsByItem: readonly AssignmentRow[][]): ItemChange[] {
  const items = assignmentsByItem.map((ofItem) => ({
    ...move,
    current: ofItem.find((each) => appliesTo(each, move.student)),
    next: ofItem.find((each) => appliesTo(each, { section: move.to })),
  }));
  return items.filter(({ current, next }) => current !== next);
}

/**
 * Returns the old sections' assignments that the students keep. Where a student switches to the new
 * section's assignment instead, it moves their extension there.
 */
async function keepOrSwitch(
  tx: Queryable,
  changes: readonly ItemChange[],
  work: Work,
  now: number,
): Promise<{ assignmentId: string; memberId: string }[]> {
  const kept = [];
  for (const change of changes) {
    const { student, current, next } = change;
    if (!current) continue;
    const extension = work.extensionOf(current, student);
    if (keeps(current, change, work, now))
      kept.push({ assignmentId: current.id, memberId: student.id });
    else if (next && extension) await moveExtension(tx, student.id, current, next, extension);
  }
  return kept;
}

function keeps(
  current: AssignmentRow,
  { student, next, isCorrection }: ItemChange,
  { hasRecords, hasStarted, extensionOf }: Work,
  now: number,
): boolean {
  // A deleted account's submissions are gone, so they cannot show what was started.
  if (student.accountDeletedAt !== null) return true;
  // A lab's submissions count for any assignment, so the student's own section can judge them.
  if (isCorrection && next && !isExam(current)) return hasRecords(current, student);
  if (hasStarted(current, student)) return true;
  if (isCorrection && !next) return false;
  return !canSwitch(current, next, extensionOf(current, student), now);
}

/**
 * Lists an excuse for each assignment that only the new section has, and that was due before the
 * move.
 */
function listExcuses(
  changes: readonly ItemChange[],
  { hasStarted, extensionOf }: Work,
  instructor: Viewer,
  now: number,
) {
  const excuses = [];
  for (const { student, to, current, next } of changes) {
    if (current || !next) continue;
    if (hasStarted(next, student) || hasPassedOver(next, student)) continue;
    const dueAt = dueAtWith(next, extensionOf(next, student));
    const wouldGetZero = next.points > 0 && isPastDue(now, dueAt);
    if (!wouldGetZero) continue;
    const reason = messages[instructor.locale].adjust.beforeMove(to);
    excuses.push({ assignmentId: next.id, memberId: student.id, authorId: instructor.id, reason });
  }
  return excuses;
}

/** Whether the student chose another section when they joined, or none although this one had work. */
function hasPassedOver(
  { createdAt }: AssignmentRow,
  { isUnconfirmed, section, joinedAt }: Move["student"],
): boolean {
  if (!isUnconfirmed || !joinedAt) return false;
  return section !== "" || createdAt <= joinedAt;
}

/** The due date for a student with this extension. */
const dueAtWith = ({ dueAt }: AssignmentRow, extension = 0): number | null =>
  dueAt === null ? null : Math.max(dueAt.getTime(), extension);

/**
 * Whether a student who has not started `current` gets the new section's assignment instead, or
 * none if it has none.
 */
function canSwitch(
  current: AssignmentRow,
  next: AssignmentRow | undefined,
  extension: number | undefined,
  now: number,
): boolean {
  const isOverdue = isPastDue(now, dueAtWith(current, extension));
  if (!next) return !isOverdue;
  if (isPastDue(now, dueAtWith(next))) return false;
  // A student would get only part of the time in an exam that has already begun. So they switch to
  // it only if their own assignment is already past due.
  const hasBegun = isExam(next) && Number(next.opensAt) <= now;
  return isOverdue || !hasBegun;
}

/** Extra time in an exam keeps its length. An extension of homework keeps its date. */
async function moveExtension(
  tx: Queryable,
  memberId: string,
  from: AssignmentRow,
  to: AssignmentRow,
  extension: number,
): Promise<void> {
  if (from.dueAt === null || to.dueAt === null) return;
  if (isExam(from) !== isExam(to)) return;
  const shiftMs = isExam(to) ? Number(to.dueAt) - Number(from.dueAt) : 0;
  const dueAt = new Date(extension + shiftMs);
  await tx.extension.deleteMany({ where: { memberId, assignmentId: { in: [from.id, to.id] } } });
  await tx.extension.create({ data: { memberId, assignmentId: to.id, dueAt } });
}

/**
 * For the students who change sections, this tells which assignments they have started, and which
 * due dates were extended.
 */
interface Work {
  /** Whether the student has a draw, a sitting, an override or an excuse in this very assignment. */
  readonly hasRecords: (row: AssignmentRow, student: Move["student"]) => boolean;
  readonly hasStarted: (row: AssignmentRow, student: Move["student"]) => boolean;
  /** The student's extended due date, if they have one. */
  readonly extensionOf: (row: AssignmentRow, student: Move["student"]) => number | undefined;
}

async function loadWork(
  tx: Queryable,
  moves: readonly Move[],
  rows: readonly AssignmentRow[],
): Promise<Work> {
  const where = { memberId: { in: moves.map(({ student }) => student.id) } };
  const select = { assignmentId: true, memberId: true } as const;
  const cellOf = (row: { assignmentId: string; memberId: string }) =>
    `${row.assignmentId} ${row.memberId}`;
  const adjustments = await tx.adjustment.findMany({ where: { ...where, undoneAt: null }, select });
  const draws = await tx.draw.findMany({ where, select });
  const sittings = await tx.examSitting.findMany({ where, select });
  const cells = new Set([...adjustments, ...draws, ...sittings].map(cellOf));
  const userIds = moves.flatMap(({ student }) => student.userId ?? []);
  const hasBegunLabWork = await loadBegunLabWork(tx, userIds, rows);
  const extensionRows = await tx.extension.findMany({ where });
  const extensions = new Map(extensionRows.map((each) => [cellOf(each), each.dueAt.getTime()]));
  const hasRecords: Work["hasRecords"] = (row, student) => cells.has(`${row.id} ${student.id}`);
  return {
    hasRecords,
    hasStarted: (row, student) => {
      if (hasRecords(row, student)) return true;
      // A submission shows that a lab was started. A mission's submissions can also come from
      // practice, so a mission counts as started only if a variant was drawn for it, which is
      // checked above.
      return hasBegunLabWork(row, student.userId);
    },
    extensionOf: (row, student) => extensions.get(`${row.id} ${student.id}`),
  };
}
