/** Imports a class's students from a spreadsheet. */
import { setTimeout } from "node:timers/promises";
import * as z from "zod";
import { insertEach } from "@/lib/db/insert-each";
import { newId } from "@/lib/db/sql";
import { updateEach } from "@/lib/db/update-each";
import { locales } from "@/lib/i18n/locales";
import { Problem } from "@/lib/i18n/problem";
import { splitIntoBatches } from "../basics/batches";
import { newInviteCode } from "../basics/codes";
import { addEntries, addEntry, checkReason, type NewEntry } from "../history/entries";
import { recordScores } from "../history/record";
import { changeSections } from "../members/section-change";
import { type Member, requireEditable, type Scope } from "../model/access";
import { entriesThatAre } from "../model/entry-status";
import { loadMemberColumns, personColumns } from "../model/member-pages";
import { columnKinds } from "../spreadsheets/columns";
import { maxColumns, maxFileBytes, maxSheets } from "../spreadsheets/limits";
import type { Roster } from "../spreadsheets/roster";
import { type KnownMember, personOf, type PlannedRow, planRoster } from "./roster-plan";

export const rosterSchema = z.object({
  /** The file is sent as bytes rather than text, because the server detects its encoding. */
  file: z.base64(),
  /** The page's language. The default is the account's. */
  locale: z.enum(locales).optional(),
  encoding: z.string().max(40).optional(),
  columns: z.array(z.enum(columnKinds)).max(maxColumns).optional(),
  sheets: z.array(z.int().nonnegative()).max(maxSheets).optional(),
  includeHidden: z.boolean().optional(),
});
type RosterInput = z.infer<typeof rosterSchema>;

export interface RosterPreview extends Roster {
  readonly rows: readonly PlannedRow[];
}

/**
 * The number of rows that one transaction imports. It is small because SQLite runs no other query
 * while a transaction is open.
 */
export const importBatchSize = 250;

const select = { ...personColumns, userId: true, accountDeletedAt: true, role: true } as const;

/** Shows what importing the file would do. It writes nothing. */
export async function previewRoster(
  scope: Scope,
  { file, locale = scope.viewer.locale, ...choices }: RosterInput,
): Promise<RosterPreview> {
  await requireEditable(scope);
  const bytes = Buffer.from(file, "base64");
  if (bytes.length > maxFileBytes) throw new Problem("roster-too-large");
  const roster = await scope.readRoster(scope.viewer.id, bytes, { ...choices, locale });
  const where = { classId: scope.classId, ...knownMembers };
  const members = await loadMemberColumns(scope.db, where, select);
  return { ...roster, rows: planRoster(roster.rows, members) };
}

/**
 * Adds and updates students. It never removes one, and importing a file again changes nothing.
 * So an import that was interrupted between two batches can be repeated.
 */
export async function importRoster(
  scope: Scope,
  { reason, ...input }: RosterInput & { reason: string },
): Promise<void> {
  const { rows } = await previewRoster(scope, input);
  checkReason(reason);
  const changes = rows.filter(({ change }) => change === "add" || change === "update");
  let busyMs = 0;
  let moved = 0;
  for (const batch of splitIntoBatches(changes, importBatchSize)) {
    // Pauses for as long as the last batch took, so that other requests get half of the time.
    if (busyMs > 0) await setTimeout(busyMs);
    const started = performance.now();
    const memberIds = batch.flatMap(({ memberId }) => memberId ?? []);
    // This locks the class, so that two imports at once do not both add the same students.
    moved += await recordScores(scope, { classId: scope.classId, memberIds }, (inside) =>
      importBatch(inside, batch, reason),
    );
    busyMs = performance.now() - started;
  }
  // Each student who changed sections already has an entry in the class's history. If nobody did,
  // one entry records the import as a whole.
  if (moved === 0) await addEntry(scope.db, scope, { kind: "import-roster", reason });
}

/** The details that a student typed to join must not make a row of the file theirs. */
const knownMembers = entriesThatAre.confirmed;

/** Loads the members whom these rows could be about. */
function loadMatchingMembers(
  { db, classId }: Scope,
  rows: readonly PlannedRow[],
): Promise<(KnownMember & Pick<Member, "userId" | "accountDeletedAt">)[]> {
  const isFilled = (value: string): boolean => value !== "";
  const ids = rows.flatMap(({ memberId }) => memberId ?? []);
  const emails = rows.map(({ email }) => email).filter(isFilled);
  const numbers = rows.map(({ studentNumber }) => studentNumber).filter(isFilled);
  const withOnlyName = rows.filter((row) => row.email === "" && row.studentNumber === "");
  const names = withOnlyName.map(({ name }) => name).filter(isFilled);
  return db.classMember.findMany({
    where: {
      classId,
      ...knownMembers,
      OR: [
        { id: { in: ids } },
        { email: { in: emails } },
        { studentNumber: { in: numbers } },
        { name: { in: names } },
      ],
    },
    select,
    orderBy: { id: "asc" },
  });
}

/** Returns the number of students who changed sections. Each gets an entry in the history. */
async function importBatch(
  scope: Scope,
  rows: readonly PlannedRow[],
  reason: string,
): Promise<number> {
  const { db: tx, classId, viewer } = scope;
  const members = await loadMatchingMembers(scope, rows);
  const updates = rows.filter(({ change }) => change === "update");
  const additions = rows.filter(({ change }) => change === "add");
  const moves = members.map((student) => ({
    student,
    to: updates.find(({ memberId }) => memberId === student.id)?.section ?? student.section,
  }));
  await changeSections(tx, classId, moves, viewer);
  // Another import may have added some of them since this one was planned.
  const stillNew = planRoster(additions, members).filter(({ change }) => change === "add");
  const rosterEntries = stillNew.map((row) => ({
    id: newId(),
    classId,
    inviteCode: newInviteCode(),
    ...personOf(row),
  }));
  await insertEach(tx, "ClassMember", rosterEntries);
  const listed = new Set(members.map(({ id }) => id));
  const newDetails = updates.flatMap(({ memberId = "", ...row }) => {
    // An empty cell must not erase what the student has entered by joining in the meantime.
    const filledFields = Object.entries(personOf(row)).filter(([, value]) => value !== "");
    return listed.has(memberId) ? { key: memberId, data: Object.fromEntries(filledFields) } : [];
  });
  await updateEach(tx, "ClassMember", "id", newDetails);
  const entries = moves
    .filter(({ student, to }) => student.section !== to)
    .map(({ student, to }): NewEntry => ({
      kind: "import-roster",
      reason,
      memberId: student.id,
      values: [{ field: "section", before: student.section, after: to }],
    }));
  await addEntries(tx, scope, entries);
  return entries.length;
}
