/**
 * The columns of the gradebook's page. On the page, an exam has one column for all sections,
 * whereas the CSV exports for people and programs list each section's assignment separately.
 */
import { groups } from "d3-array";
import type { Assignment } from "../model/assignments";
import { hasScore, isExam } from "../model/kinds";
import type { GradebookRow } from "../scoring/gradebook";
import type { Result } from "../scoring/result";

export interface TableColumn {
  /** For an exam, the assignment of its first section. */
  readonly assignment: Assignment;
  /** The positions of all its assignments in a row's results. */
  readonly indexes: readonly number[];
}

/** One column for each assignment with a score. The sections of an exam share theirs. */
export function listScoreColumns(assignments: readonly Assignment[]): TableColumn[] {
  const scored = assignments.filter(hasScore);
  const shared = groups(scored, (each) => (isExam(each) ? `${each.item} ${each.points}` : each.id));
  return shared.map(([, same]) => ({
    assignment: same[0]!,
    indexes: same.map((each) => assignments.indexOf(each)),
  }));
}

/** A student's result in a column. Undefined if the column is for other sections. */
export function findResult(
  { results }: GradebookRow,
  { indexes }: TableColumn,
): Result | undefined {
  return indexes.flatMap((index) => results[index] ?? [])[0];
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
