import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import { listOf, sql } from "@/lib/db/sql";
import { type ClassSite, requireStaff, type Scope } from "../model/access";
import type { Assignment } from "../model/assignments";
import { labIdOf } from "../model/kinds";
import { isOutdated } from "../model/notes";
import { unlessSitting } from "../secrecy/access";

/** All of a class's notes, for its staff. Those that wait for a look come first, and then the newest. */
export async function listNotes(scope: Scope) {
  await requireStaff(scope);
  const rows = await scope.db.classNote.findMany({
    where: { classId: scope.classId },
    include: { author: { select: { name: true } } },
    orderBy: { createdAt: "desc" },
  });
  const notes = [];
  for (const row of rows) notes.push({ ...row, isOutdated: await isOutdated(scope, row) });
  return notes.sort((a, b) => Number(b.isOutdated) - Number(a.isOutdated));
}

export type Note = Awaited<ReturnType<typeof listNotes>>[number];

const noteRow = z.object({
  id: z.string(),
  classId: z.string(),
  item: z.string(),
  lab: z.string(),
  test: z.string(),
  fingerprint: z.string(),
  testDigest: z.string(),
  text: z.string(),
});

interface ClassWork {
  readonly assignment: Assignment;
  readonly class: { readonly id: string };
}

/**
 * The notes that a student sees with some of their work, oldest first. They name nobody.
 * @param work assignments that are open to the viewer
 */
export async function loadNotesOn(
  site: ClassSite,
  viewer: Viewer,
  work: readonly ClassWork[],
): Promise<z.infer<typeof noteRow>[]> {
  if (work.length === 0) return [];
  const labs = new Set(work.map(({ assignment }) => labIdOf(assignment) ?? ""));
  const rows = await site.db.$sql.rows(
    noteRow,
    sql`
    SELECT "id", "classId", "item", "lab", "test", "fingerprint", "testDigest", "text" FROM "ClassNote"
    WHERE "classId" IN ${listOf(work.map((each) => each.class.id))} AND "lab" IN ${listOf([...labs])}
    ORDER BY "createdAt"`,
  );
  const notes = [];
  for (const note of rows) {
    const applies = ({ assignment, class: { id } }: ClassWork): boolean =>
      id === note.classId &&
      (note.item ? note.item === assignment.item : note.lab === labIdOf(assignment));
    if (work.some(applies) && !(await isOutdated(site, note))) notes.push(note);
  }
  return unlessSitting(site, viewer, notes);
}
