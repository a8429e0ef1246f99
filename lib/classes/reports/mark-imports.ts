/**
 * Finds the imports of scores that can be undone. Each import is one entry in the class's history
 * of changes, and is identified by that entry's id (`changeId`).
 */
import { newestFirst } from "../history/entries";
import { requireMember, requireStaff, type Scope } from "../model/access";
import { getColumn, type ManualAssignment } from "../model/assignments";
import { mayUndo } from "../model/marking-rights";

export interface MarkImport {
  readonly changeId: string;
  readonly column: ManualAssignment;
  readonly createdAt: Date;
  /** Whether the viewer may undo it. */
  readonly canUndo: boolean;
}

/** A query filter for the scores that an import has entered. */
export const madeByImport = { change: { kind: "import-marks" } } as const;

/** Finds one import, or a column's latest. An import whose scores are all undone is not found. */
export async function findImport(
  scope: Scope,
  which: { changeId: string } | { assignmentId: string },
): Promise<MarkImport | undefined> {
  const { id: classId } = await requireStaff(scope);
  // All scores of an import have the same column and author, so any of them will do.
  const mark = await scope.db.adjustment.findFirst({
    where: { ...which, ...madeByImport, undoneAt: null, assignment: { classId } },
    orderBy: newestFirst,
  });
  if (!mark?.changeId) return undefined;
  const column = await getColumn(scope, mark.assignmentId);
  const canUndo = mayUndo(await requireMember(scope), column, mark);
  return { changeId: mark.changeId, column, createdAt: mark.createdAt, canUndo };
}
