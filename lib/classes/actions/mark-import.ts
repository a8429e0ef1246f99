/** Imports a hand-marked column's scores from a spreadsheet: all that the preview showed, or none. */
import { createHash } from "node:crypto";
import * as z from "zod";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { batches } from "../basics/batches";
import { type Criterion, maxCriteria } from "../basics/rubric";
import { requireActive, requireMember, type Scope } from "../model/access";
import { getColumn, type ManualAssignment } from "../model/assignments";
import { mayMark } from "../model/marking-rights";
import { getMarkingSheet } from "../reports/marking-sheet";
import { maxFileBytes, maxScoreColumns } from "../spreadsheets/limits";
import type { ScoreFile } from "../spreadsheets/scores";
import { lockColumn } from "./manual-columns";
import { planMarks, type PlannedMark } from "./mark-plan";
import { rosterSchema } from "./roster-import";

const columnIndex = z.int().nonnegative().max(maxScoreColumns).nullable();

export const scoreFileSchema = rosterSchema.omit({ columns: true }).extend({
  assignmentId: z.string().max(200),
  mapping: z
    .object({ scores: z.array(columnIndex).min(1).max(maxCriteria), comment: columnIndex })
    .optional(),
});
type ScoreFileInput = z.infer<typeof scoreFileSchema>;

export const importMarksSchema = scoreFileSchema.extend({ digest: z.string().max(200) });

export interface MarksPreview extends Omit<ScoreFile, "rows"> {
  readonly rubric: readonly Criterion[];
  readonly rows: readonly PlannedMark[];
  /** The names of the students whom no row matches. */
  readonly missing: readonly string[];
  /** Identifies the new scores and the ones that they replace. The import has to send it back. */
  readonly digest: string;
}

async function requireMarkable(scope: Scope, assignmentId: string): Promise<ManualAssignment> {
  const column = await getColumn(scope, assignmentId);
  const me = await requireMember(scope);
  requireActive(me.class);
  if (!mayMark(me, column)) throw new Problem("forbidden");
  return column;
}

async function readFile(
  scope: Scope,
  column: ManualAssignment,
  { file, sheets, includeHidden, mapping }: ScoreFileInput,
): Promise<ScoreFile> {
  const bytes = Buffer.from(file, "base64");
  if (bytes.length > maxFileBytes) throw new Problem("roster-too-large");
  const target = { title: column.title.en, rubric: column.manual.rubric };
  return scope.readScores(scope.viewer.id, bytes, { target, sheets, includeHidden, mapping });
}

async function planImport(
  scope: Scope,
  assignmentId: string,
  file: ScoreFile,
): Promise<MarksPreview> {
  const sheet = await getMarkingSheet(scope, assignmentId);
  const { rubric } = sheet.column.manual;
  if (![1, rubric.length].includes(file.mapping.scores.length)) throw new Problem("rubric-changed");
  const rows = planMarks(file.rows, sheet);
  const listed = new Set(rows.map(({ student }) => student?.id));
  const missing = sheet.rows
    .filter(({ student }) => !listed.has(student.id) && !student.leftAt)
    .map(({ student }) => student.name);
  const writes = rows.map(
    ({ student, entry }) => entry && [student?.id, student?.cell.version, entry],
  );
  const digest = createHash("sha256")
    .update(JSON.stringify([rubric, writes]))
    .digest("base64url");
  return { ...file, rubric, rows, missing, digest };
}

/** Shows what importing the file would do. It writes nothing. */
export async function previewMarks(scope: Scope, input: ScoreFileInput): Promise<MarksPreview> {
  const column = await requireMarkable(scope, input.assignmentId);
  return planImport(scope, column.id, await readFile(scope, column, input));
}

export async function importMarks(
  scope: Scope,
  input: z.infer<typeof importMarksSchema>,
): Promise<{ count: number }> {
  const column = await requireMarkable(scope, input.assignmentId);
  // Reading can take seconds, so it comes before the transaction.
  const file = await readFile(scope, column, input);
  return scope.db.$transaction(async (tx) => {
    await lockColumn(tx, column);
    const inside = { ...scope, db: tx as Database };
    await requireMarkable(inside, column.id);
    const { rows, digest } = await planImport(inside, column.id, file);
    if (digest !== input.digest) throw new Problem("marks-changed");
    const entries = rows.flatMap(({ student, entry }) => {
      if (!student || !entry) return [];
      return {
        assignmentId: column.id,
        memberId: student.id,
        hundredths: entry.hundredths,
        marks: JSON.stringify(entry.marks),
        reason: entry.comment,
        authorId: scope.viewer.id,
      };
    });
    for (const data of batches(entries, 100)) await tx.adjustment.createMany({ data });
    return { count: entries.length };
  });
}
