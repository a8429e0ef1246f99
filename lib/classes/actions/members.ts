/** Invites, edits and removes the members of a class. */
import * as z from "zod";
import type { Prisma } from "@/lib/db";
import { checkName, visibleText } from "@/lib/i18n/names";
import { Problem } from "@/lib/i18n/problem";
import { newInviteCode } from "../basics/codes";
import { cleanStudentNumber, isEmail } from "../basics/person";
import { sectionSpelling } from "../basics/sections";
import { changeSections } from "../members/section-change";
import {
  isStaff,
  listedStudents,
  type Member,
  requireEditable,
  requireInstructor,
  requireMember,
  type Role,
  type Scope,
} from "../model/access";
import { entriesThatAre } from "../model/entry-status";
import { invalidateAccepted } from "../model/lms-scores";
import { sectionsOf } from "../reports/filter";

export const personSchema = z.object({
  name: z.string(),
  email: z.string().trim().toLowerCase().default(""),
  studentNumber: z.string().max(80).transform(cleanStudentNumber).default(""),
  section: z.string().max(80).overwrite(visibleText).default(""),
});
export type PersonInput = z.infer<typeof personSchema>;

const listOrder: Prisma.ClassMemberOrderByWithRelationInput[] = [
  { section: "asc" },
  { studentNumber: "asc" },
  { name: "asc" },
  { id: "asc" },
];

export async function listMembers(scope: Scope, only?: { id: { in: string[] } } | { role: Role }) {
  await requireInstructor(scope);
  return scope.db.classMember.findMany({
    where: { ...only, classId: scope.classId, ...entriesThatAre.listed },
    omit: { ltiScores: true },
    include: { user: { select: { name: true, email: true } } },
    orderBy: listOrder,
  });
}

/** The ids of the class's students, in the order of {@link listMembers}. */
export async function listStudentIds(scope: Scope): Promise<string[]> {
  await requireInstructor(scope);
  const students = await scope.db.classMember.findMany({
    where: { classId: scope.classId, ...listedStudents },
    select: { id: true },
    orderBy: listOrder,
  });
  return students.map(({ id }) => id);
}

export async function listSections(scope: Scope): Promise<string[]> {
  await requireInstructor(scope);
  const spellings = await scope.db.classMember.groupBy({
    by: "section",
    where: { classId: scope.classId, ...entriesThatAre.listed },
    orderBy: { section: "asc" },
  });
  return sectionsOf(spellings);
}

/**
 * Whether an entry other than `ownId` has the person's e-mail address or student ID. Somebody who has
 * only typed them must not keep their real owner off the roster.
 */
async function isAlreadyListed(
  { db, classId }: Scope,
  { email, studentNumber }: PersonInput,
  ownId: string,
): Promise<boolean> {
  const keys = [];
  if (email !== "") keys.push({ email });
  if (studentNumber !== "") keys.push({ studentNumber });
  if (keys.length === 0) return false;
  const others = { classId, id: { not: ownId }, ...entriesThatAre.confirmed };
  return (await db.classMember.count({ where: { ...others, OR: keys } })) > 0;
}

/**
 * Returns the details to store, with the section spelled as the other members have it.
 * @param edited the entry that is being edited
 */
async function checkPerson(scope: Scope, person: PersonInput, edited?: Member) {
  const { db, classId } = scope;
  const ownId = edited?.id ?? "";
  const { email, studentNumber, section } = person;
  if (email !== "" && !isEmail(email)) throw new Problem("email-invalid");
  if (!edited?.isUnconfirmed && (await isAlreadyListed(scope, person, ownId)))
    throw new Problem("member-exists");
  const others = await db.classMember.findMany({
    where: { classId, id: { not: ownId }, ...entriesThatAre.listed },
    select: { section: true },
    distinct: ["section"],
  });
  return {
    name: checkName(person.name),
    email,
    studentNumber,
    section: sectionSpelling(others)(section),
  };
}

export async function inviteMember(scope: Scope, input: PersonInput & { role: Role }) {
  const { id: classId } = await requireEditable(scope);
  return scope.db.classMember.create({
    data: {
      ...(await checkPerson(scope, input)),
      classId,
      role: input.role,
      inviteCode: newInviteCode(),
    },
    select: { id: true, inviteCode: true },
  });
}

export async function requireEntry(scope: Scope, id: string) {
  await requireEditable(scope);
  const entry = await scope.db.classMember.findFirst({
    where: { id, classId: scope.classId, ...entriesThatAre.listed },
  });
  if (!entry) throw new Problem("not-found");
  return entry;
}

export async function updateMember(scope: Scope, input: PersonInput & { memberId: string }) {
  const entry = await requireEntry(scope, input.memberId);
  const { id } = entry;
  const data = await checkPerson(scope, input, entry);
  await scope.db.$transaction(async (tx) => {
    // Locks the entry, so that a double click moves the student once.
    const student = await tx.classMember.update({ where: { id }, data: { id } });
    if (!isStaff(student))
      await changeSections(tx, scope.classId, [{ student, to: data.section }], scope.viewer);
    await tx.classMember.update({ where: { id }, data });
  });
}

/**
 * Removes a member. A student's entry is hidden rather than deleted. If the student rejoins, they
 * get their earlier exam attempts and mission variants back, and cannot start afresh. An invited
 * staff member's is hidden too, so that the history needs no copy of their name.
 */
export async function removeMember(scope: Scope, input: { memberId: string }): Promise<void> {
  const entry = await requireEntry(scope, input.memberId);
  if (isStaff(entry) && entry.userId) return deleteEntry(scope, entry);
  const now = new Date();
  await scope.db.classMember.update({
    where: { id: entry.id },
    data: {
      removedAt: now,
      leftAt: entry.leftAt ?? now,
      inviteCode: null,
      ltiUserId: null,
      ltiScores: invalidateAccepted(entry.ltiScores),
      enrollments: { deleteMany: {} },
      // Without an account, nobody can return to the work that the class has kept.
      ...(entry.userId === null && { keptWork: { deleteMany: {} } }),
    },
  });
}

/** A student's row holds their grades, so it stays until an instructor removes it. */
export async function leaveClass(scope: Scope): Promise<void> {
  const me = await requireMember(scope);
  if (isStaff(me)) await deleteEntry(scope, me);
  else await scope.db.classMember.update({ where: { id: me.id }, data: { leftAt: new Date() } });
}

export async function reinstate(scope: Scope, input: { memberId: string }): Promise<void> {
  const { id, userId } = await requireEntry(scope, input.memberId);
  if (userId === null) throw new Problem("not-found");
  await scope.db.classMember.update({ where: { id }, data: { leftAt: null } });
}

function deleteEntry({ db, classId }: Scope, { id, role }: { id: string; role: string }) {
  return db.$transaction(async (tx) => {
    await tx.classMember.deleteMany({ where: { id } });
    if (role !== "instructor") return;
    const where = { classId, role: "instructor", userId: { not: null } };
    const remaining = await tx.classMember.count({ where });
    // Throwing rolls the deletion back.
    if (remaining === 0) throw new Problem("last-instructor");
  });
}
