/**
 * Imports a hand-marked column's scores from a spreadsheet, and undoes such an import. An import
 * saves either everything that its preview showed, or nothing.
 */
import { hash } from "node:crypto";
import * as z from "zod";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { createNamer } from "../basics/namesakes";
import { type Criterion, maxCriteria } from "../basics/rubric";
import { requireActive, requireMember, type Scope } from "../model/access";
import { getColumn, type ManualAssignment } from "../model/assignments";
import { mayMark } from "../model/marking-rights";
import { findImport, madeByImport } from "../reports/mark-imports";
import { getMarkingSheet } from "../reports/marking-sheet";
import { identityKinds, isIdentified } from "../spreadsheets/identity";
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
  identity: z.record(z.enum(identityKinds), columnIndex).optional(),
});
type ScoreFileInput = z.infer<typeof scoreFileSchema>;

export const importMarksSchema = scoreFileSchema.extend({ digest: z.string().max(200) });

export const undoImportSchema = z.object({
  assignmentId: z.string().max(200),
  changeId: z.string().max(200),
});

export interface MarksPreview extends Omit<ScoreFile, "rows"> {
  readonly rubric: readonly Criterion[];
  readonly rows: readonly PlannedMark[];
  /** The names of the students whom no row matches. */
  readonly missing: readonly string[];
  /**
   * A hash of the new scores and the ones that they replace. The import request sends it back, and
   * is refused if the hash has changed since the preview.
   */
  readonly digest: string;
}

/** Returns the column if the viewer may enter its scores. */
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
  input: ScoreFileInput,
): Promise<ScoreFile> {
  const { file, locale = scope.viewer.locale, encoding, sheets, includeHidden } = input;
  const { mapping, identity } = input;
  const bytes = Buffer.from(file, "base64");
  if (bytes.length > maxFileBytes) throw new Problem("roster-too-large");
  const target = { title: column.title.en, rubric: column.manual.rubric };
  const choices = { target, locale, encoding, sheets, includeHidden, mapping, identity };
  return scope.readScores(scope.viewer.id, bytes, choices);
}

async function planImport(
  scope: Scope,
  assignmentId: string,
  file: ScoreFile,
): Promise<MarksPreview> {
  const sheet = await getMarkingSheet(scope, assignmentId);
  const { rubric } = sheet.column.manual;
  // A file has either one column with the totals, or a column for each criterion.
  if (![1, rubric.length].includes(file.mapping.scores.length)) throw new Problem("rubric-changed");
  const rows = planMarks(file.rows, sheet);
  const students = sheet.rows.map(({ student }) => student);
  const matchedIds = new Set(rows.map(({ student }) => student?.id));
  const missing = students
    .filter(({ id, leftAt }) => !matchedIds.has(id) && !leftAt)
    .map(createNamer(students));
  // A cell's version changes with each edit, so the digest also notices an edit since the preview.
  const writes = rows.map(
    ({ student, entry }) => entry && [student?.id, student?.cell.version, entry],
  );
  const digest = hash("sha256", JSON.stringify([rubric, writes]), "base64url");
  return { ...file, rubric, rows, missing, digest };
}

/** Shows what importing the file would do. It writes nothing. */
export async function previewMarks(scope: Scope, input: ScoreFileInput): Promise<MarksPreview> {
  const column = await requireMarkable(scope, input.assignmentId);
  return planImport(scope, column.id, await readFile(scope, column, input));
}

/** Stores only the scores that are new or different, and returns their number. */
export async function importMarks(
  scope: Scope,
  input: z.infer<typeof importMarksSchema>,
): Promise<{ count: number }> {
  const column = await requireMarkable(scope, input.assignmentId);
  // Reading can take seconds, so it comes before the transaction.
  const file = await readFile(scope, column, input);
  const hasOnlyScores = file.columns.length > 0 && !isIdentified(file.identity);
  if (hasOnlyScores) throw new Problem("marks-without-students");
  return scope.db.$transaction(async (tx) => {
    await lockColumn(tx, column);
    const inside = { ...scope, db: tx as Database };
    await requireMarkable(inside, column.id);
    const { rows, digest } = await planImport(inside, column.id, file);
    if (digest !== input.digest) throw new Problem("marks-changed");
    const changed = rows.flatMap(({ student, entry }) => {
      if (!student || !entry) return [];
      const { hundredths, marks, comment } = entry;
      return { memberId: student.id, hundredths, marks: JSON.stringify(marks), reason: comment };
    });
    const origin = { assignmentId: column.id, authorId: scope.viewer.id };
    const entries = changed.map((entry) => ({ ...entry, ...origin }));
    for (const data of splitIntoBatches(entries, 100)) await tx.adjustment.createMany({ data });
    return { count: changed.length };
  });
}

/**
 * Undoes all scores of one import. Each student's newest remaining entry applies, so scores that
 * were changed later stay. Repeating the request changes nothing.
 */
export async function undoImport(
  scope: Scope,
  { assignmentId, changeId }: z.infer<typeof undoImportSchema>,
): Promise<void> {
  await requireMarkable(scope, assignmentId);
  const where = { assignmentId, changeId, ...madeByImport };
  if ((await scope.db.adjustment.count({ where })) === 0) throw new Problem("not-found");
  const found = await findImport(scope, { changeId });
  if (found && !found.canUndo) throw new Problem("forbidden");
  await scope.db.adjustment.updateMany({
    where: { assignmentId, changeId, undoneAt: null },
    data: { undoneAt: new Date(), undoneById: scope.viewer.id },
  });
}
