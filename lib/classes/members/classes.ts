/** Creates classes, and lists those that a user belongs to or may adopt. */
import { IANAZone } from "luxon";
import * as z from "zod";
import { checkName } from "@/lib/i18n/names";
import { requireRole, type Viewer } from "@/lib/auth/viewer";
import type { Database, Queryable } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { newClassCode } from "../basics/codes";
import { listedStudents, type Scope } from "../model/access";
import { columnsFor, entriesThatAre } from "../model/entry-status";

export const classSchema = z.object({
  name: z.string(),
  timeZone: z
    .string()
    .max(100)
    .refine((zone) => IANAZone.isValidZone(zone)),
  admission: z.enum(["anyone", "roster", "closed"]).optional(),
});
export type ClassInput = z.infer<typeof classSchema>;

const instructorEntry = ({ id, name, email }: Viewer) => ({
  userId: id,
  name,
  email,
  role: "instructor",
  joinedAt: new Date(),
});

export async function createClass(db: Database, viewer: Viewer, input: ClassInput) {
  requireRole(viewer, "instructor", "admin");
  return insertClass(db, viewer, input);
}

/** The caller has checked that the viewer may teach. */
export function insertClass(
  db: Queryable,
  viewer: Viewer,
  { name, timeZone, admission }: ClassInput,
) {
  return db.class.create({
    data: {
      name: checkName(name),
      timeZone,
      admission,
      code: newClassCode(),
      members: { create: instructorEntry(viewer) },
    },
    select: { id: true },
  });
}

/** Lists the viewer's memberships with their classes, newest class first. */
export function listMemberships(db: Database, viewer: Viewer) {
  return db.classMember.findMany({
    where: { userId: viewer.id, ...entriesThatAre.present },
    include: { class: true },
    orderBy: { class: { createdAt: "desc" } },
  });
}

/** The classes that the viewer has asked to join, and whose instructor has not decided yet. */
export function listAwaitedClasses(
  db: Database,
  viewer: Viewer,
): Promise<{ id: string; name: string }[]> {
  return db.class.findMany({
    where: {
      archivedAt: null,
      members: { some: { userId: viewer.id, ...entriesThatAre.waiting } },
    },
    select: { id: true, name: true },
  });
}

/** The names of the classes whose gradebook has the viewer, even if they have left. */
export async function listClassesWithResults(db: Database, viewer: Viewer): Promise<string[]> {
  const classes = await db.class.findMany({
    where: { members: { some: { userId: viewer.id, ...listedStudents } } },
    select: { name: true },
    orderBy: { createdAt: "desc" },
  });
  return classes.map(({ name }) => name);
}

const orphaned = { members: { none: { role: "instructor", user: { is: { disabledAt: null } } } } };

/** Classes whose instructors have all been deleted or disabled. */
export async function listOrphans(db: Database, viewer: Viewer) {
  requireRole(viewer, "admin");
  return db.class.findMany({ where: orphaned, select: { id: true, name: true } });
}

/** Makes an admin the instructor of a class that has none, so they can hand it on. */
export async function adoptClass({ db, viewer, classId }: Scope): Promise<void> {
  if (viewer.role !== "admin") throw new Problem("not-found");
  const orphans = await db.class.count({ where: { id: classId, ...orphaned } });
  if (orphans === 0) throw new Problem("not-found");
  await db.classMember.upsert({
    where: { classId_userId: { classId, userId: viewer.id } },
    create: { classId, ...instructorEntry(viewer) },
    update: { role: "instructor", ...columnsFor("joined") },
  });
}
