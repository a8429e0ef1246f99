/**
 * The columns of the gradebook's page. On the page, sections share a column for the same work,
 * whereas the CSV exports for people and programs list each section's assignment separately.
 */
import type { Assignment } from "../model/assignments";
import { hasScore, isExam } from "../model/kinds";
import { groupIntoColumns } from "../model/shared-columns";
import type { GradebookRow } from "../scoring/gradebook";
import type { Result } from "../scoring/result";

export interface TableColumn {
  /** Of its assignments, the one that is due first. */
  readonly assignment: Assignment;
  /** All its assignments, each with its position in a row's results. */
  readonly parts: readonly { readonly assignment: Assignment; readonly index: number }[];
}

/**
 * Lists the columns of work with a score. Exams weigh the most, so they come before the weekly
 * work, which can fill the screen. A mission that is an exam for one section and homework for
 * another is in both groups.
 */
export function listScoreColumns(assignments: readonly Assignment[]): TableColumn[] {
  const exams: Assignment[] = assignments.filter(isExam);
  const weekly = assignments.filter((each) => hasScore(each) && !isExam(each));
  return [exams, weekly].flatMap(groupIntoColumns).map((sharing) => ({
    assignment: sharing[0]!,
    parts: sharing.map((assignment) => ({ assignment, index: assignments.indexOf(assignment) })),
  }));
}

/** A student's own assignment in a column. Undefined if the column is for other sections. */
export function findPart(
  { results }: GradebookRow,
  { parts }: TableColumn,
): TableColumn["parts"][number] | undefined {
  return parts.find(({ index }) => results[index]);
}

/** A student's result in a column. Undefined if the column is for other sections. */
export function findResult(row: GradebookRow, column: TableColumn): Result | undefined {
  const part = findPart(row, column);
  return part && row.results[part.index]!;
}

/** Readings earn no points, so they share one column. Excused and removed ones are not counted. */
export function countReadings(
  assignments: readonly Assignment[],
  { results }: GradebookRow,
): { read: number; assigned: number } {
  const statuses = assignments.flatMap((each, at) => {
    const result = results[at];
    if (hasScore(each) || !result) return [];
    return [result.status];
  });
  const count = (status: Result["status"]) => statuses.filter((each) => each === status).length;
  const assigned = statuses.length - count("excused") - count("unavailable");
  return { read: count("read"), assigned };
}
