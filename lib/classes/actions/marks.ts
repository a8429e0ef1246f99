/** Enters one student's scores in a column that is marked by hand. */
import { sum } from "d3-array";
import * as z from "zod";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { type Mark, maxCommentLength, parseScore } from "../basics/rubric";
import { requireActive, requireStudent, type Scope } from "../model/access";
import { getColumn, type ManualAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { mayMark } from "../model/marking-rights";
import { loadCellEntries, type SheetCell, toSheetCell } from "../reports/marking-sheet";
import { lockColumn } from "./manual-columns";

export const markSchema = z.object({
  assignmentId: z.string().max(200),
  memberId: z.string().max(200),
  /** The rubric as the sender saw it, with a score for each criterion. */
  marks: z.array(
    z.object({ name: z.string(), points: z.number(), score: z.union([z.number(), z.string()]) }),
  ),
  comment: z.string().overwrite(visibleText).default(""),
  /** The version of the cell that the sender saw. Without it, any score is replaced. */
  version: z.number().int().optional(),
});

export interface MarkResponse {
  /** Nothing was saved, because the cell has changed since the sender saw it. */
  readonly isConflict: boolean;
  readonly cell: SheetCell;
}

function checkMarks(
  { manual: { rubric } }: ManualAssignment,
  typed: z.infer<typeof markSchema>["marks"],
): Mark[] {
  if (typed.length !== rubric.length) throw new Problem("rubric-changed");
  return rubric.map(({ name, points }, index) => {
    const mark = typed[index];
    if (mark?.name !== name || mark.points !== points) throw new Problem("rubric-changed");
    const score = parseScore(mark.score, points);
    if (score === undefined) throw new Problem("marks-invalid");
    return { name, points, score };
  });
}

export async function markStudent(
  scope: Scope,
  input: z.infer<typeof markSchema>,
): Promise<MarkResponse> {
  const column = await getColumn(scope, input.assignmentId);
  const { me, student } = await requireStudent(scope, { id: input.memberId });
  requireActive(me.class);
  if (!mayMark(me, column)) throw new Problem("forbidden");
  if (!appliesTo(column, student)) throw new Problem("not-found");
  const scores = checkMarks(column, input.marks);
  if (input.comment.length > maxCommentLength) throw new Problem("marks-invalid");
  const where = { assignmentId: column.id, memberId: student.id };
  const data = {
    hundredths: sum(scores, ({ score }) => Math.round(score * 100)),
    marks: JSON.stringify(scores),
    reason: input.comment,
  };
  return scope.db.$transaction(async (tx) => {
    await lockColumn(tx, column);
    const entries = await loadCellEntries(tx, where);
    const cell = toSheetCell(me, column, entries);
    const current = entries.find(({ undoneAt }) => !undoneAt);
    // A request that is repeated after a lost response must not add a second entry.
    const isRepeated = current?.marks === data.marks && current.reason === data.reason;
    if (isRepeated) return { isConflict: false, cell };
    const isOutdated = input.version !== undefined && input.version !== cell.version;
    if (isOutdated) return { isConflict: true, cell };
    if (!cell.isEditable) throw new Problem("forbidden");
    await tx.adjustment.create({ data: { ...where, ...data, authorId: scope.viewer.id } });
    const newEntries = await loadCellEntries(tx, where);
    return { isConflict: false, cell: toSheetCell(me, column, newEntries) };
  });
}
