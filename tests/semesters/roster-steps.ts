/** The steps of a random semester that decide whose roster entry is whose. */
import { expect } from "vitest";
import { actions } from "@/lib/classes/actions";
import { joinClass, listSectionChoices } from "@/lib/classes/members/join";
import { requireMember, type Scope } from "@/lib/classes/model/access";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { person } from "@/lib/progress/testing";
import { pick, type Step } from "./semester";

/** The sittings, draws and runs of the entries that fit the filter. */
async function listWork({ db, classId }: Scope, rosterEntry: { id: string } | { userId: string }) {
  const member = { ...rosterEntry, classId };
  const options = { select: { id: true }, orderBy: { id: "asc" } } as const;
  return [
    ...(await db.examSitting.findMany({ ...options, where: { member } })),
    ...(await db.draw.findMany({ ...options, where: { member } })),
    ...(await db.missionRun.findMany({ ...options, where: { draw: { member } } })),
  ];
}

const decide = (teacher: Scope, memberId: string, entryId: string | null) =>
  actions["confirm-students"](teacher, { decisions: [{ memberId, entryId }] });

export const rosterSteps = {
  /** A stranger joins under a student's name, gets nothing of theirs, and is removed. */
  async impersonate({ teacher }, { how }, { viewer: { name } }) {
    const stranger = { ...teacher, viewer: await person(teacher.db) };
    const section = pick(await listSectionChoices(teacher.db, teacher.classId), how);
    await joinClass(teacher, stranger.viewer, { code: teacher.code, name, section });
    const { id } = await requireMember(stranger);
    const record = await getStudentRecord(stranger, id);
    expect(record).toMatchObject({ total: 0, attempts: [], changes: [], comments: [] });
    await decide(teacher, id, null);
  },
  /** The student turns out to have a second entry, which may be in another section. */
  async match({ teacher }, { how }, student) {
    const { id: userId, name } = student.viewer;
    const section = pick(["", "A", "B", "C"], how);
    const entry = await actions.invite(teacher, { name, section, role: "student" });
    const work = await listWork(teacher, { userId });
    await decide(teacher, student.memberId, entry.id);
    expect(await listWork(teacher, { id: entry.id })).toEqual(work);
    student.memberId = entry.id;
    return { userId, onlyUp: true };
  },
  /** The entry was somebody else's, who is not in the class after all. */
  async undoMatch({ teacher }, _dice, student) {
    const { id: userId } = student.viewer;
    const entry = { memberId: student.memberId };
    const work = await listWork(teacher, { userId });
    const { id } = await actions["undo-match"](teacher, entry);
    student.memberId = id;
    expect(await listWork(teacher, { id })).toEqual(work);
    const freed = await getStudentRecord(teacher, entry.memberId);
    expect(freed.work.filter(({ result }) => result.attempts > 0)).toEqual([]);

    await actions["remove-member"](teacher, entry);
    const { isUnconfirmed } = (await getStudentRecord(teacher, id)).student;
    if (isUnconfirmed) await decide(teacher, id, id);
    return { userId };
  },
} satisfies Record<string, Step>;
