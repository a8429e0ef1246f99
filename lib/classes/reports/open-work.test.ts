import { expect, it } from "vitest";
import { listNeededStages } from "@/lib/contract/goal";
import { saveDraft, submit } from "@/lib/progress";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { gradeKey, reportOf } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { dayMs, toLocalTime } from "../basics/time";
import { listMemberships } from "../members/classes";
import type { Scope } from "../model/access";
import { attempt, enroll, lab, newClass } from "../testing";
import { examOf, inMinutes, sit } from "../testing/exams";
import { loadOpenLabWork } from "./agenda";
import { listAssignedGoals } from "./assigned-goals";
import { listOpenWork, loadDueCode } from "./open-work";

const inDays = (days: number): string => toLocalTime(Date.now() + days * dayMs, "Asia/Shanghai");

async function listDue(student: Scope): Promise<string[]> {
  const entries = await listMemberships(student.db, student.viewer);
  const work = await listOpenWork(student, entries);
  return work.filter(({ isDue }) => isDue).map(({ id }) => id);
}

onEachDatabase("a student's open work", (databases) => {
  it("is due while it can earn points, in the order of their own dates in all classes", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const otherTeacher = await newClass(db);
    const student = await enroll(teacher);
    await enroll(otherTeacher, student.viewer);

    await actions.assign(teacher, { item: "mission:outage" });
    await actions.assign(teacher, { item: "mission:bug-hunt", opens: inDays(1), due: inDays(2) });
    await actions.assign(teacher, { item: "lesson:intro", due: inDays(-1) });
    await actions.assign(otherTeacher, { item: "lab:queue", due: inDays(-2.5), latePenalty: 30 });
    const lost = await actions.assign(teacher, {
      item: "lab:other",
      due: inDays(-3.5),
      latePenalty: 25,
    });
    expect(await listDue(student)).toEqual(["queue", "outage"]);

    await actions.extend(teacher, {
      assignmentId: lost.id,
      memberId: student.memberId,
      due: inDays(1),
    });
    expect(await listDue(student)).toEqual(["queue", "other", "outage"]);

    await attempt(student, new Date().toISOString());
    expect(await listDue(student)).toEqual(["other", "outage"]);
  });

  it("keeps a lab's first part first when it is extended past the second", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    const { id } = await actions.assign(teacher, { item: "stage:queue:one", due: inDays(1) });
    await actions.assign(teacher, { item: "stage:queue:two", due: inDays(2) });
    await actions.extend(teacher, { assignmentId: id, memberId: student.memberId, due: inDays(3) });

    const entries = await listMemberships(student.db, student.viewer);
    expect((await listOpenWork(student, entries))[0]?.assignment).toBe(id);
    const work = await loadOpenLabWork(student, student.viewer, ["queue"]);
    expect(listAssignedGoals(student.catalog, work)[0]?.stages).toEqual(["one"]);
  });

  it("is the first goal of its lab, with the closed stages that it builds on", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    await actions.assign(teacher, { item: "stage:queue:one", due: inDays(-1), latePenalty: 100 });
    await actions.assign(teacher, { item: "stage:queue:two", due: inDays(1) });

    const work = await loadOpenLabWork(student, student.viewer, ["queue"]);
    expect(listAssignedGoals(student.catalog, work)).toMatchObject([
      { stages: ["two"], assignment: { isClosed: false, buildsOn: ["one"] } },
      { stages: ["one"], assignment: { isClosed: true } },
    ]);
  });

  it("also builds on the stages from which the student is excused", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    const { id } = await actions.assign(teacher, { item: "stage:queue:one", due: inDays(-1) });
    await actions.assign(teacher, { item: "stage:queue:two", due: inDays(1) });
    await actions.excuse(teacher, { assignmentId: id, memberId: student.memberId, reason: "Ill" });

    const work = await loadOpenLabWork(student, student.viewer, ["queue"]);
    expect(listAssignedGoals(student.catalog, work)).toMatchObject([
      { stages: ["two"], assignment: { buildsOn: ["one"] } },
    ]);
  });

  it("does not say of stages on hold that they earn no more points", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    const { db, viewer } = student;
    await actions.assign(teacher, { item: "stage:queue:one", due: inDays(-1), latePenalty: 100 });
    await actions.assign(teacher, { item: "stage:queue:two", due: inDays(1) });
    await submit(db, viewer, lab, { files: { "queue.ts": "a();" } });
    await db.submission.updateMany({ data: { createdAt: new Date(Date.now() - 2 * dayMs) } });
    const job = (await claimSubmission(db, "test/1/a/0", 60_000))!;
    await recordGrade(db, gradeKey, job, reportOf(job, { verdict: "error" }));

    const work = await loadOpenLabWork(student, viewer, ["queue"]);
    expect(work[0]!.result.hold).toBe("unverified");
    const [first] = listAssignedGoals(student.catalog, work);
    expect(first!.stages).toEqual(["two"]);
    expect(listNeededStages(first!, [])).toEqual([]);
  });

  it("comes with the fingerprints of the draft, and of each submission that today's tests can grade", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    const { db, viewer } = student;
    await actions.assign(teacher, { item: "lab:queue", due: inDays(1) });
    const work = await listOpenWork(student, await listMemberships(db, viewer));
    const load = async () => (await loadDueCode(student, viewer, work)).queue!;

    await saveDraft(db, viewer, {
      lab: "queue",
      files: { "queue.ts": "a(); // new" },
      base: 0,
      device: "d",
    });
    await submit(db, viewer, lab, { files: { "queue.ts": "a();" } });
    const { draft, submitted } = await load();
    expect(submitted).toEqual([draft!.fingerprint]);

    const job = (await claimSubmission(db, "test/1/a/0", 60_000))!;
    await recordGrade(db, gradeKey, job, reportOf(job, { verdict: "error" }));
    expect((await load()).submitted).toEqual([]);

    // Code that an earlier version's tests rejected may pass today's.
    await submit(db, viewer, { ...lab, version: "earlier" }, { files: { "queue.ts": "a();" } });
    expect((await load()).submitted).toEqual([]);
  });

  it("has an open exam before overdue homework", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    await actions.assign(teacher, { item: "lab:queue", due: inDays(-1), latePenalty: 10 });
    const { examId } = await examOf(teacher);
    expect(await listDue(student)).toEqual([examId, "queue"]);
  });

  it("has a running exam, although a make-up is scheduled", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    const { examId, assignmentId } = await examOf(teacher);
    await sit(student, examId);
    const { memberId } = student;
    await actions["make-up"](teacher, { assignmentId, memberId, opens: inMinutes(100) });
    expect(await listDue(student)).toEqual([examId]);
  });
});
