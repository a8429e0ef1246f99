/**
 * Reads a column's cells through LTI's Result service, and records which of them somebody has
 * changed in the LMS. The service does not say who wrote a grade, so it is compared with ours.
 */
import { asUncertain, isUncertain, listPossible, saveAccepted } from "../model/lms-scores";
import { type Column, forgetColumn } from "./columns";
import { cellKey, type Delivery } from "./delivery";
import { reasonOf } from "./errors";
import { type Cell, type Cells, fetchCells } from "./fetch-cells";
import { isCourseConcluded, isRefusal, lacksScope } from "./refusals";
import type { Student } from "./students";

/** A cell's grade as "score/maximum", or "" if it is empty. */
function gradeIn(cell: Cell | undefined): string {
  return typeof cell?.resultScore === "number"
    ? `${cell.resultScore}/${cell.resultMaximum ?? 1}`
    : "";
}

/** An LMS may round a score to two decimals. */
const tolerance = 0.0051;

/** Whether a cell's grade is our score, which the LMS may have scaled. */
function isSameGrade(column: Column, grade: string, ours: string | undefined): boolean {
  if (!ours) return false;
  if (grade === ours) return true;
  const [score, reportedMaximum] = grade.split("/").map(Number) as [number, number];
  const [ourScore, ourMaximum] = ours.split("/").map(Number) as [number, number];
  // After a link gets a new maximum, Moodle reports the scaled score with the old maximum.
  const linkMaximum = column.linked ? column.maximum : null;
  return [reportedMaximum, linkMaximum ?? reportedMaximum].some(
    (maximum) => Math.abs(score - (ourScore / ourMaximum) * maximum) <= tolerance,
  );
}

/** The gradebook's score for a cell. */
export interface Expected {
  readonly score: string | undefined;
  /** False if that score belongs in another column for the same work. */
  readonly belongsHere: boolean;
  /** Whether the student has a score for this work, in whichever column. */
  readonly isGraded: boolean;
}

/** Whether the gradebook now has the grade that was last found typed in this cell. */
export function hasCaughtUp(column: Column, { accepted }: Student, { score }: Expected): boolean {
  const grade = accepted.typed.get(column.url);
  return grade !== undefined && grade !== "" && isSameGrade(column, grade, score);
}

/** Compares a cell with what we have sent and would send. Returns whether the record has changed. */
function recordCell(column: Column, { accepted }: Student, grade: string, expected: Expected) {
  const { url } = column;
  const { scores, typed } = accepted;
  const sent = scores.get(url);
  const typedBefore = typed.get(url);
  typed.delete(url);
  // Under a new maximum, a typed grade can come to look like a score that we sent before it.
  const isStillTyped = parseFloat(grade) === parseFloat(typedBefore ?? "");
  if (grade === "") {
    // Canvas reports in this way too that "EX" has replaced a score.
    const wasEmptied = sent !== undefined && !isUncertain(sent);
    if (wasEmptied && expected.belongsHere) typed.set(url, "");
  } else if (isStillTyped || !listPossible(sent).some((ours) => isSameGrade(column, grade, ours))) {
    // A cell that agrees with the gradebook is ours from now on, even if a teacher typed it.
    if (isSameGrade(column, grade, expected.score)) scores.set(url, asUncertain(grade));
    else typed.set(url, grade);
  }
  return typed.get(url) !== typedBefore || scores.get(url) !== sent;
}

/**
 * Updates these students' records of typed grades in a column.
 * @returns false if the cells cannot be read at the moment, and so must not be written
 */
export async function readCells(
  delivery: Delivery,
  column: Column,
  students: readonly Student[],
  expectedOf: (student: Student) => Expected,
): Promise<boolean> {
  const { site, resultService, signal } = delivery;
  if (!resultService) return true;
  signal?.throwIfAborted();
  let cells: Cells;
  try {
    cells = await fetchCells(resultService, column, {
      students,
      enrolled: delivery.students,
      isGraded: (student) => expectedOf(student).isGraded,
    });
  } catch (error) {
    return noteRefusal(delivery, column, error);
  }

  for (const student of students) {
    const cell = cells.get(student);
    if (cell?.comment) delivery.comments.set(cellKey(column.url, student), cell.comment);
    const hasChanged = recordCell(column, student, gradeIn(cell), expectedOf(student));
    if (hasChanged) await saveAccepted(site.db, student.id, student.accepted);
  }
  return true;
}

/** Returns true if the LMS has no readable grades at all, so that waiting would not help. */
async function noteRefusal(delivery: Delivery, column: Column, error: unknown): Promise<boolean> {
  if (!isRefusal(error) || isCourseConcluded(error)) throw error;
  const { tokenUrl } = delivery.course.platform;
  const isForbidden = lacksScope(error, tokenUrl);
  if (error.url === tokenUrl && !isForbidden) throw error;
  delivery.refusals.push(reasonOf(error));
  if (error.status === 404) await forgetColumn(delivery.site.db, column);
  if (isForbidden) delivery.resultService = undefined;
  return isForbidden;
}
