/**
 * Brings the columns for one piece of work up to date. There can be several: one that this site
 * created, one for each link that an instructor added, and one for each section with other points.
 * A student has a grade in at most one of them, or the LMS would count the work twice.
 */
import { awaitsVerdict } from "../scoring/result";
import { type Column, columnFor, type WantedColumn, weightedTotalId } from "./columns";
import type { Delivery } from "./delivery";
import { type Expected, hasCaughtUp, readCells } from "./read-cells";
import { isUnpublished, mayConcernColumn } from "./refusals";
import type { Student } from "./students";
import { formatScore, isOutdated, type Score, updateCell } from "./write-cells";

export interface WorkColumns {
  readonly columns: readonly Column[];
  /** Empty if the LMS should have no scores for this work. */
  readonly wanted: readonly WantedColumn[];
}

interface Placement {
  readonly score: Score;
  /**
   * The columns that may have the score, in order of preference. A link's column can refuse it,
   * such as while it is unpublished. This site's own column stands in until then.
   */
  readonly homes: readonly Column[];
}

const nowhere: Placement = { score: undefined, homes: [] };

/** A student's score in a column, or undefined if none counts yet. */
function findScore({ work, percent }: Student, wantedColumn: WantedColumn): Score {
  if (wantedColumn.resourceId === weightedTotalId)
    return percent === null ? undefined : { score: percent, maximum: 100 };
  const counted = work.findLast(
    ({ assignment, result }) => result.counts && wantedColumn.assignmentIds.includes(assignment.id),
  );
  return counted?.result;
}

/** Whether the score is about to change. The LMS would tell the student of a zero in the meantime. */
function isAwaited({ wanted }: WorkColumns, { work }: Student): boolean {
  const hasColumn = (id: string): boolean =>
    wanted.some((each) => each.resourceId === weightedTotalId || each.assignmentIds.includes(id));
  return work.some(({ assignment, result }) => awaitsVerdict(result) && hasColumn(assignment.id));
}

/** Where the student's score belongs if nobody has typed a grade. */
function findPlacement({ columns, wanted }: WorkColumns, student: Student): Placement {
  for (const wantedColumn of wanted) {
    const score = findScore(student, wantedColumn);
    const first = columnFor(columns, wantedColumn.resourceId);
    if (!score || !first) continue;
    const standIn = columns.find((each) => !each.linked && each.resourceId === first.resourceId);
    return { score, homes: standIn && standIn !== first ? [first, standIn] : [first] };
  }
  return nowhere;
}

/** A grade that was typed into any of the columns takes the place of our score. */
function planPlacement(work: WorkColumns, student: Student): Placement {
  const hasTypedGrade = work.columns.some(({ url }) => student.accepted.typed.get(url));
  return hasTypedGrade ? nowhere : findPlacement(work, student);
}

export function expectedIn(work: WorkColumns, column: Column, student: Student): Expected {
  const { score, homes } = findPlacement(work, student);
  return {
    score: homes.includes(column) ? formatScore(score) : undefined,
    belongsHere: homes[0] === column,
    isGraded: score !== undefined,
  };
}

/**
 * A cell that the gradebook has caught up with is read at once, to become ours again before the score
 * moves on. After a restore, such a cell has a score that we sent and have no record of.
 */
function needsUpdate(work: WorkColumns, student: Student): boolean {
  const { score, homes } = planPlacement(work, student);
  return work.columns.some(
    (column) =>
      isOutdated(column, student, column === homes[0] ? score : undefined) ||
      hasCaughtUp(column, student, expectedIn(work, column, student)),
  );
}

/**
 * Reads the cells that are to change, and then writes those that nobody has typed in.
 * @param readsAll also looks for typed grades in the cells that need no change
 */
export async function deliverWork(
  delivery: Delivery,
  work: WorkColumns,
  readsAll: boolean,
): Promise<void> {
  const students = delivery.students.filter(
    (student) => !isAwaited(work, student) && (readsAll || needsUpdate(work, student)),
  );
  for (const column of work.columns) {
    const expectedOf = (student: Student) => expectedIn(work, column, student);
    if (!(await readCells(delivery, column, students, expectedOf))) return;
  }
  const unpublished = new Set<Column>();
  for (const student of students) await deliverScore(delivery, work, student, unpublished);
}

/** @param unpublished the columns that have turned out to refuse every score */
async function deliverScore(
  delivery: Delivery,
  work: WorkColumns,
  student: Student,
  unpublished: Set<Column>,
): Promise<void> {
  async function write(column: Column, score: Score): Promise<"done" | "closed" | "refused"> {
    if (unpublished.has(column)) return "closed";
    const refusal = await updateCell(delivery, column, student, score);
    if (refusal === null) return "done";
    if (isUnpublished(refusal)) unpublished.add(column);
    return isUnpublished(refusal) || mayConcernColumn(refusal) ? "closed" : "refused";
  }

  /** Returns the column that has the student's score afterward, even if it is an earlier score. */
  async function fill({ score, homes }: Placement): Promise<Column | undefined> {
    for (const column of homes) {
      const outcome = await write(column, score);
      if (outcome === "done" || student.accepted.scores.has(column.url)) return column;
      if (outcome === "refused") break;
    }
    return undefined;
  }

  const placement = planPlacement(work, student);
  const home = await fill(placement);
  // An earlier score stays where it is until the LMS has accepted the new one.
  if (placement.score && !home) return;
  for (const column of work.columns) if (column !== home) await write(column, undefined);
}
