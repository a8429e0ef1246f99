/** The scores of a column that is marked by hand. Each is an adjustment, so it has the history and the undo of an override. */
import { group, sum } from "d3-array";
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import { visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import {
  listedStudents,
  type Member,
  type Membership,
  requireActive,
  requireMember,
  requireStudent,
  type Scope,
} from "../model/access";
import { listAssignments } from "../actions/assignments";
import { appliesTo } from "../model/audience";
import { compareNames } from "./filter";
import { getColumn, lockColumn, type ManualAssignment } from "../actions/manual-columns";
import { mayMark, mayReplace, mayUndo } from "../model/marking-rights";
import { type Mark, maxCommentLength, parseMarks, parseScore } from "../basics/rubric";

/** One student's cell, as the viewer sees it. */
export interface SheetCell {
  /** Grows with each entry and each undo. */
  readonly version: number;
  readonly isEditable: boolean;
  /** The entry that applies now. */
  readonly entry?: {
    readonly id: string;
    /** Null if the student is excused. */
    readonly score: number | null;
    readonly marks?: readonly Mark[];
    readonly comment: string;
    /** Null if the account has been deleted. */
    readonly author: string | null;
    readonly canUndo: boolean;
  };
}

/** Newest first. */
function loadEntries(db: Queryable, where: { assignmentId: string; memberId?: string }) {
  return db.adjustment.findMany({
    where,
    include: { author: { select: { name: true } } },
    orderBy: [{ createdAt: "desc" }, { id: "desc" }],
  });
}

type Entries = Awaited<ReturnType<typeof loadEntries>>;

function cellOf(me: Membership, column: ManualAssignment, entries: Entries): SheetCell {
  const entry = entries.find(({ undoneAt }) => !undoneAt);
  return {
    version: sum(entries, ({ undoneAt }) => (undoneAt ? 2 : 1)),
    isEditable: mayReplace(me, column, entry),
    entry: entry && {
      id: entry.id,
      score: entry.hundredths === null ? null : Math.min(entry.hundredths / 100, column.points),
      marks: parseMarks(entry.marks),
      comment: entry.reason,
      author: entry.author?.name ?? null,
      canUndo: mayUndo(me, column, entry),
    },
  };
}

export interface MarkingSheet {
  readonly column: ManualAssignment;
  /** The students who have the column, by name. */
  readonly rows: readonly { readonly student: Member; readonly cell: SheetCell }[];
}

/** All of the staff may read it. */
export async function getMarkingSheet(scope: Scope, assignmentId: string): Promise<MarkingSheet> {
  const column = await getColumn(scope, assignmentId);
  const me = await requireMember(scope);
  const students = await scope.db.classMember.findMany({
    where: { classId: scope.classId, ...listedStudents },
    omit: { ltiScores: true },
    orderBy: { id: "asc" },
  });
  const entries = group(await loadEntries(scope.db, { assignmentId }), ({ memberId }) => memberId);
  const rows = students
    .filter((student) => appliesTo(column, student))
    .sort((a, b) => compareNames(a.name, b.name))
    .map((student) => ({ student, cell: cellOf(me, column, entries.get(student.id) ?? []) }));
  return { column, rows };
}

/** The paths of a student's rows in the columns where the viewer may enter a score. */
export async function markingLinks(
  scope: Scope,
  memberId: string,
): Promise<{ title: Text; path: string }[]> {
  const assignments = await listAssignments(scope);
  const { me, student } = await requireStudent(scope, { id: memberId });
  return assignments
    .filter((each) => mayMark(me, each) && appliesTo(each, student))
    .map(({ title, path }) => ({ title, path: `${path}?student=${student.id}` }));
}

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

export interface MarkOutcome {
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
): Promise<MarkOutcome> {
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
    const entries = await loadEntries(tx, where);
    const cell = cellOf(me, column, entries);
    const current = entries.find(({ undoneAt }) => !undoneAt);
    // A request that is repeated after a lost response must not add a second entry.
    if (current?.marks === data.marks && current.reason === data.reason)
      return { isConflict: false, cell };
    if ((input.version ?? cell.version) !== cell.version) return { isConflict: true, cell };
    if (!cell.isEditable) throw new Problem("forbidden");
    await tx.adjustment.create({ data: { ...where, ...data, authorId: scope.viewer.id } });
    return { isConflict: false, cell: cellOf(me, column, await loadEntries(tx, where)) };
  });
}
