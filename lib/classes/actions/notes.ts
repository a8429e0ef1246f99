/** The staff write a note once, and every student who meets its test or assignment sees it. */
import * as z from "zod";
import type { Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { requireActive, requireStaff, type Scope } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { labIdOf } from "../model/kinds";
import { findTestDigest } from "../model/notes";
import { cleanText } from "./comments";

const id = z.string().max(200);
const text = z.string().trim();

export const fingerprintSchema = z
  .string()
  .regex(/^(-?\d{1,16})?$/)
  .default("");

export const noteSchema = z.union([
  z.object({ lab: id, test: id, fingerprint: fingerprintSchema, text }),
  z.object({ item: id, text }),
]);
type NoteInput = z.infer<typeof noteSchema>;

export const updateNoteSchema = z.object({ noteId: id, text });

const mostNotes = 500;

/** Returns the columns that say what the note is about. The class must have assigned that work. */
async function requireTarget(scope: Scope, input: NoteInput) {
  const assignments = await loadAssignments(scope, scope.classId);
  if ("item" in input) {
    const assignment = assignments.find(({ item }) => item === input.item);
    if (!assignment) throw new Problem("not-found");
    return { item: assignment.item, lab: labIdOf(assignment) ?? "" };
  }
  const { lab, test, fingerprint } = input;
  const testDigest = await findTestDigest(scope, input);
  if (!testDigest || !assignments.some((each) => labIdOf(each) === lab))
    throw new Problem("not-found");
  return { lab, test, fingerprint, testDigest };
}

export async function addNote(scope: Scope, input: NoteInput): Promise<{ id: string }> {
  const { db, viewer, classId } = scope;
  requireActive(await requireStaff(scope));
  const target = await requireTarget(scope, input);
  if ((await db.classNote.count({ where: { classId } })) >= mostNotes)
    throw new Problem("too-many-notes");
  return db.classNote.create({
    data: { ...target, classId, authorId: viewer.id, text: cleanText(input.text) },
    select: { id: true },
  });
}

/** Saving a note also says that it fits today's version of its test. */
export async function updateNote(
  scope: Scope,
  input: z.infer<typeof updateNoteSchema>,
): Promise<void> {
  const { db, viewer, classId } = scope;
  requireActive(await requireStaff(scope));
  const where = { id: input.noteId, classId };
  const note = await db.classNote.findFirst({ where });
  if (!note) throw new Problem("not-found");
  const testDigest = await findTestDigest(scope, note);
  const data = { text: cleanText(input.text), authorId: viewer.id, testDigest };
  await db.classNote.updateMany({ where, data });
}

export async function deleteNote(scope: Scope, input: { noteId: string }): Promise<void> {
  requireActive(await requireStaff(scope));
  const where = { id: input.noteId, classId: scope.classId };
  const { count } = await scope.db.classNote.deleteMany({ where });
  if (count === 0) throw new Problem("not-found");
}

/** @param newItems the copy's item for each of the original's that it has */
export async function copyNotes(
  tx: Queryable,
  originalId: string,
  classId: string,
  newItems: ReadonlyMap<string, string>,
): Promise<void> {
  const notes = await tx.classNote.findMany({ where: { classId: originalId }, omit: { id: true } });
  const data = notes.flatMap((note) => {
    const item = note.item && newItems.get(note.item);
    return item === undefined ? [] : { ...note, classId, item };
  });
  await tx.classNote.createMany({ data });
}
