/** The steps of a random semester that come from outside the class, and those that end or repair it. */
import { expect } from "vitest";
import { actions } from "@/lib/classes/actions";
import { deleteAccount } from "@/lib/classes/members/delete-account";
import { joinClass } from "@/lib/classes/members/join";
import type { Scope } from "@/lib/classes/model/access";
import { listAssignments } from "@/lib/classes/model/assignments";
import { findLabOf } from "@/lib/classes/model/catalog";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { getGradebook, type GradebookRow } from "@/lib/classes/scoring/gradebook";
import { enroll, newClass } from "@/lib/classes/testing";
import { courseOf, gradeStages, labWith, publish, waitingIds } from "@/lib/classes/testing/course";
import { type Dice, pick, type Step, type Semester } from "./semester";
import { expectEverythingCounts } from "./totals";

const stageLists = [["one", "two", "three"], ["one", "two"], ["first", "two"], ["one"]];

/** Adds, renames and removes stages, labs and missions. */
async function publishChange({ teacher, students }: Semester, { what, how }: Dice): Promise<void> {
  const ids = pick(
    [["queue", "other"], ["queue", "other", "new"], ["renamed", "other"], ["queue"]],
    what,
  );
  const labs = ids.map((id, n) => labWith(pick(stageLists, how >> n), { id, version: `v${how}` }));
  const lost = pick([[], [], [], ["outage"], ["storm", "drift"]], what >> 2);
  await publish([teacher, ...students], courseOf(labs, lost));
}

/** Asks for a re-grade of every lab of a class, and returns their items. */
async function requestRegrades(teacher: Scope): Promise<string[]> {
  const labs = (await listAssignments(teacher)).filter((each) => findLabOf(teacher.catalog, each));
  for (const { id } of labs) await actions.regrade(teacher, { assignmentId: id });
  return labs.map(({ item }) => item);
}

/** Re-grades every lab of a class, and lets all of that code pass. */
async function regradeAll(teacher: Scope): Promise<string[]> {
  const earlier = await waitingIds(teacher.db);
  const items = await requestRegrades(teacher);
  await gradeStages(teacher, () => [], earlier);
  return items;
}

/** Another instructor has the same students and labs. */
async function regradeElsewhere({ teacher: { db, catalog }, students }: Semester): Promise<void> {
  const colleague = { ...(await newClass(db)), catalog };
  for (const { viewer } of students) await enroll(colleague, viewer);
  for (const id of catalog.labs.keys()) await actions.assign(colleague, { item: `lab:${id}` });
  await regradeAll(colleague);
}

/** Pages show progress by the stages that a lab has today, also in an archived class. No score uses it. */
function withoutStageCounts(row: GradebookRow) {
  const results = row.results.map(
    (result) => result && { ...result, stageCount: undefined, blocker: undefined },
  );
  return { ...row, results };
}

export const recordSteps = {
  publish: publishChange,
  regradeElsewhere,
  /** Half of the re-grades stay in the queue until a later step grades them. */
  async regrade({ teacher }, { how }) {
    const regrade = how % 2 ? requestRegrades : regradeAll;
    return { items: await regrade(teacher), onlyUp: true };
  },
  /** Re-grades with stricter tests and lets that lower scores, or takes the decision back. */
  async replaceGrades({ teacher }, { how }) {
    const earlier = await waitingIds(teacher.db);
    const items = await requestRegrades(teacher);
    await gradeStages(teacher, () => ["two"], earlier);
    const labs = (await listAssignments(teacher)).filter(({ item }) => items.includes(item));
    for (const { id } of labs)
      await actions["replace-grades"](teacher, { assignmentId: id, replaced: how % 3 > 0 });
    return { items };
  },
  async adopt({ teacher }, { what, how }) {
    const labs = (await listAssignments(teacher)).filter(({ item }) => item.startsWith("lab:"));
    const { id, item } = pick(labs, what);
    const askFirst = how % 2 === 0;
    await actions["adopt-lab"](teacher, { assignmentId: id, askFirst });
    return askFirst ? undefined : { items: [item] };
  },
  /** The class is archived while the course and another class change, and is then restored. */
  async archive(semester, dice) {
    const { teacher } = semester;
    await actions.archive(teacher, { archived: true });
    const book = await getGradebook(teacher);
    await expectEverythingCounts(teacher, book);
    await publishChange(semester, dice);
    await regradeElsewhere(semester);
    const archived = (await getGradebook(teacher)).rows;
    expect(archived.map(withoutStageCounts), "the archived results").toEqual(
      book.rows.map(withoutStageCounts),
    );
    await actions.archive(teacher, { archived: false });
  },
  /** The student is removed, and returns with the class's code or through the LMS. */
  async remove({ teacher, launch }, { how }, student) {
    const { db, viewer } = student;
    const rosterEntry = await db.classMember.findUniqueOrThrow({ where: { id: student.memberId } });
    const own = {
      where: { member: { userId: viewer.id } },
      omit: { memberId: true },
      orderBy: { id: "asc" },
    } as const;
    const sittings = await db.examSitting.findMany(own);
    await actions["remove-member"](teacher, student);
    if (how % 3 === 0) await actions["lms-roster"](teacher, {});
    if (how % 2 === 0) await joinClass(teacher, viewer, { code: teacher.code, section: "A" });
    student.memberId = (await launch(rosterEntry.ltiUserId ?? "")).memberId;
    expect(await db.examSitting.findMany(own)).toEqual(sittings);
    return rosterEntry.leftAt ? { userId: viewer.id, onlyUp: true } : undefined;
  },
  /** The class keeps the results, and a new student takes part in the later steps. */
  async deleteAccount({ teacher, students, exam, admit }, _dice, student) {
    const { rows, times } = await getExamOverview(teacher, exam.examId);
    const hasStarted = rows.some((row) => row.student.id === student.memberId && row.startedAt);
    const isOpen = times.some(({ assignment }) => Date.now() < Number(assignment.dueAt));
    const readScores = async () =>
      (await getStudentRecord(teacher, student.memberId)).work.map(({ result }) => result);
    const before = await readScores();
    await deleteAccount(teacher, student.viewer, {});
    const after = await readScores();
    // Work that the site has failed to grade is deleted with the account.
    for (const [at, { hold, score, counts }] of before.entries())
      if (!hold) expect(after[at], "a deleted account's result").toMatchObject({ score, counts });
    expect(hasStarted && isOpen, "a deletion while the exam is open").toBe(false);
    students.splice(students.indexOf(student), 1, await admit());
    return { userId: student.viewer.id };
  },
} satisfies Record<string, Step>;
