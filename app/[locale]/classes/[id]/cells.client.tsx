"use client";

import type { Status } from "@/lib/classes/scoring/result";
import { Link } from "@/lib/ui/primitives/link";
import { getAttemptPath } from "../_parts/attempt-path";

/** Decides a cell's color. A finished assignment is `full` or `partial`, whatever its kind. */
export type CellAppearance =
  | Exclude<Status, "done" | "marked">
  | "full"
  | "partial"
  | "override"
  | "reference"
  | "late-reference";

/**
 * `label` is the whole result in words. A cell leads to its attempt, to its row in a column that is
 * marked by hand, or else to the student's page.
 */
export type Cell = readonly [
  look: CellAppearance,
  text: string,
  label: string,
  attemptId: string,
  columnId?: string,
];

interface CellsProps {
  base: string;
  memberId: string;
  cells: readonly (Cell | null)[];
  /**
   * For each column whose lab has other assigned work too: this student's assignment in the column,
   * by which their attempt is judged.
   */
  assignmentIds: readonly (string | null)[];
}

/** A client component only so that thousands of cells travel as short tuples, not as element trees. */
export function Cells({ base, memberId, cells, assignmentIds }: CellsProps) {
  return cells.map((cell, index) => {
    if (!cell) return <td key={index} />;
    const [look, text, label, attemptId, columnId] = cell;
    const assignmentId = assignmentIds[index];
    let path = attemptId ? `/attempts/${attemptId}` : `/students/${memberId}`;
    if (attemptId && assignmentId) path = getAttemptPath(attemptId, assignmentId);
    if (columnId) path = `/assignments/${columnId}/marks?student=${memberId}`;
    return (
      <td key={index} data-status={look}>
        <Link href={base + path} title={label} aria-label={label}>
          {text}
        </Link>
      </td>
    );
  });
}
