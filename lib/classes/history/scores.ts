/**
 * Reads a part of the gradebook, and finds the scores that differ between two readings. An item is
 * the id of a piece of assigned work, such as `lab:workqueue`.
 */
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import { insertEach } from "@/lib/db/insert-each";
import { newId } from "@/lib/db/sql";
import * as messages from "@/lib/i18n/messages/class-history";
import { type ClassSite, listedStudents } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { type Gradebook, loadGradebookAt, workOf } from "../scoring/gradebook";
import { hasEarlyScore, type Result } from "../scoring/result";

/** The scores that a change can affect. A missing list stands for all students or all items. */
export interface AffectedScores {
  readonly classId: string;
  readonly memberIds?: readonly string[] | undefined;
  readonly items?: readonly string[] | undefined;
}

export interface ScoreDifference {
  readonly memberId: string;
  readonly item: string;
  readonly title: Text;
  readonly before: string;
  readonly after: string;
}

const maxIdsInQuery = 500;

/** A query filter for the students. A list that is too long for one query selects everybody. */
export function selectStudents({ classId, memberIds }: AffectedScores) {
  const fitsInQuery = memberIds !== undefined && memberIds.length <= maxIdsInQuery;
  const id = fitsInQuery ? { in: [...memberIds] } : undefined;
  return { classId, ...listedStudents, id };
}

export async function loadScores(
  site: ClassSite,
  affected: AffectedScores,
  now: number,
): Promise<Gradebook> {
  const { db } = site;
  const classRow = await db.class.findUniqueOrThrow({ where: { id: affected.classId } });
  const all = await loadAssignments(site, classRow.id);
  const { items } = affected;
  const assignments = items === undefined ? all : all.filter(({ item }) => items.includes(item));
  if (assignments.length === 0) return loadGradebookAt(site, classRow, assignments, [], now);
  const students = await db.classMember.findMany({
    where: selectStudents(affected),
    omit: { ltiScores: true },
    orderBy: { id: "asc" },
  });
  return loadGradebookAt(site, classRow, assignments, students, now);
}

/** Gives `12/30`, `(12/30)` for points that do not count yet, `excused`, or "" for no score. */
function formatResult(result: Result): string {
  const { basis, counts, score, maximum } = result;
  if (basis === "excused") return "excused";
  if (counts && maximum > 0) return `${score}/${maximum}`;
  return hasEarlyScore(result) ? `(${score}/${maximum})` : "";
}

/**
 * Lists the scores that differ. They are matched by item and not by assignment, because a student
 * who changes sections gets a different assignment for the same work.
 */
export function compareScores(before: Gradebook, after: Gradebook): ScoreDifference[] {
  const cells = new Map<string, ScoreDifference & { before: string; after: string }>();
  /** Fills one side of each cell that this gradebook has. */
  function addSide(side: "before" | "after", book: Gradebook): void {
    for (const row of book.rows) {
      for (const { assignment, result } of workOf(book, row)) {
        const { item, title } = assignment;
        const memberId = row.student.id;
        const key = `${memberId} ${item}`;
        const cell = cells.get(key) ?? { memberId, item, title, before: "", after: "" };
        cell[side] = formatResult(result);
        cells.set(key, cell);
      }
    }
  }
  addSide("before", before);
  addSide("after", after);
  return [...cells.values()].filter((cell) => cell.before !== cell.after);
}

/**
 * Lists the students whose total has changed. Both gradebooks must have been read with all of the
 * class's items, or their totals are incomplete.
 */
export function compareTotals(before: Gradebook, after: Gradebook): ScoreDifference[] {
  const title = { en: messages.en.total, zh: messages.zh.total };
  const format = (percent: number | null = null) => (percent === null ? "" : `${percent}%`);
  const earlier = new Map(before.rows.map(({ student, percent }) => [student.id, percent]));
  const totals = after.rows.map(({ student, percent }) => ({
    memberId: student.id,
    item: "total",
    title,
    before: format(earlier.get(student.id)),
    after: format(percent),
  }));
  return totals.filter((total) => total.before !== total.after);
}

export async function storeDifferences(
  db: Queryable,
  differences: readonly ScoreDifference[],
  findEntry: (memberId: string) => string,
): Promise<void> {
  const rows = differences.map((difference) => ({
    id: newId(),
    changeId: findEntry(difference.memberId),
    ...difference,
    title: JSON.stringify(difference.title),
  }));
  await insertEach(db, "ScoreChange", rows);
}
