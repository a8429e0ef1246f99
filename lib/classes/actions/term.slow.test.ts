/** Running a class for grades: plans, extensions, overrides, leaving, assistants and exports. */
import { beforeEach, expect, it } from "vitest";
import type { Database } from "@/lib/db";
import { exportAccount } from "@/lib/progress/export";
import { submit } from "@/lib/progress/submissions";
import { onEachDatabase } from "@/tests/helpers/databases";
import { toLocalTime } from "../basics/time";
import { joinClass } from "../members/join";
import { requireMember, type Scope } from "../model/access";
import { listAssignments } from "../model/assignments";
import { getAgenda, loadOpenLabWork } from "../reports/agenda";
import { loadLabThreads } from "../reports/lab-help";
import { csvFormats, csvWriters } from "../reports/csv";
import { findNeighbors, selectRows } from "../reports/filter";
import { listOverdueStudents } from "../reports/help";
import { getStudentRecord } from "../reports/student-record";
import { getGradebook } from "../scoring/gradebook";
import { attempt, enroll, gradeWaiting, gradeWith, hireAssistant, lab, newClass } from "../testing";
import { actions } from ".";
import { listMembers } from "./members";

const homework = { item: "lab:queue", due: "2020-03-01T23:59", latePenalty: 10 };
const refused = (answer: Promise<unknown>, code: string) =>
  expect(answer).rejects.toMatchObject({ code });
const recordOf = (teacher: Scope, { memberId }: { memberId: string }) =>
  getStudentRecord(teacher, memberId);

onEachDatabase("a term", (databases) => {
  let db: Database;
  beforeEach(async () => {
    db = await databases.fresh();
  });

  it("is planned all at once or not at all, and copied with the same local times", async () => {
    const teacher = await newClass(db);
    const timeZone = "America/New_York";
    await actions.update(teacher, { name: "Fall", timeZone });
    await enroll(teacher);
    const plan = [
      { item: "lesson:intro", due: "2026-10-25T23:59", points: 5 },
      { item: "lab:queue", due: "2026-10-25T23:59", partialCredit: "true", latePenalty: 10 },
      { item: "lab:other", opens: "2026-11-02T08:00", due: "2026-11-08T23:59", points: 7 },
    ];
    const assignMany = (...more: object[]) =>
      actions["assign-many"](teacher, { assignments: [...plan, ...more] });
    await refused(assignMany({ item: "lab:queue", section: "B" }), "already-assigned");
    await refused(
      assignMany({ ...homework, item: "stage:queue:one", opens: "2021-01-01T00:00" }),
      "opens-late",
    );
    await assignMany();
    // A program that does not know the newer terms must not reset them.
    for (const { id, dueAt, latePenalty } of await listAssignments(teacher)) {
      await actions["update-assignment"](teacher, {
        assignmentId: id,
        due: toLocalTime(dueAt ?? 0, timeZone),
        latePenalty,
      });
    }

    await actions.archive(teacher, { archived: true });
    await refused(actions.copy(teacher, { name: "Spring", firstDue: "2027-02-30" }), "due-invalid");
    const { id } = await actions.copy(teacher, { name: "Spring", firstDue: "2027-03-07" });
    const copy = { ...teacher, classId: id };
    const local = (at: number | null) => at && toLocalTime(at, timeZone);
    expect(
      (await listAssignments(copy)).map((each) => [
        each.item,
        local(each.opensAt),
        local(each.dueAt),
        each.points,
        each.partialCredit,
        each.latePenalty,
      ]),
    ).toEqual([
      ["lesson:intro", null, "2027-03-07T23:59", 0, false, 0],
      ["lab:queue", null, "2027-03-07T23:59", 10, true, 10],
      ["lab:other", "2027-03-15T08:00", "2027-03-21T23:59", 7, false, 0],
    ]);
    expect(await listMembers(copy)).toMatchObject([{ userId: teacher.viewer.id }]);
  });

  it("gives a copy's work to the sections of the new term", async () => {
    const teacher = await newClass(db);
    await actions.assign(teacher, { item: "lab:other" });
    for (const section of ["A", "B"]) await actions.assign(teacher, { item: "lab:queue", section });
    const copyTo = async (...newSections: string[]) => {
      const input = { name: "Next", oldSections: ["A", "B"], newSections };
      const { id: classId } = await actions.copy(teacher, input);
      return (await listAssignments({ ...teacher, classId })).map(({ section }) => section);
    };
    expect(await copyTo(" Mon ", "Wed")).toEqual(["", "Mon", "Wed"]);
    expect(await copyTo("B", "A")).toEqual(["", "B", "A"]);
    expect(await copyTo(" ")).toEqual(["", "A", "B"]);
    await refused(copyTo("Mon", "mon"), "sections-merged");
    await refused(copyTo("b", "B"), "sections-merged");
  });

  it("keeps an exam's length in a copy, also if the clocks change during it", async () => {
    const teacher = await newClass(db);
    await actions.update(teacher, { name: "Fall", timeZone: "America/New_York" });
    await actions.assign(teacher, {
      item: "mission:outage",
      opens: "2026-10-25T01:00",
      timeLimit: 180,
    });
    for (const firstDue of ["2027-03-14", "2027-11-07"]) {
      const { id } = await actions.copy(teacher, { name: "Next", firstDue });
      const [exam] = await listAssignments({ ...teacher, classId: id });
      expect(Number(exam?.dueAt) - Number(exam?.opensAt)).toBe(180 * 60_000);
    }
  });

  it("marks a lab that was submitted in time and has no verdict yet", async () => {
    const teacher = await newClass(db);
    const ada = await enroll(teacher);
    await actions.assign(teacher, homework);
    const send = () => submit(db, ada.viewer, lab, { files: { "queue.ts": "let x;" } });
    await db.submission.update({
      where: { id: (await send()).id },
      data: { createdAt: new Date("2020-03-01") },
    });
    const result = async () => (await recordOf(teacher, ada)).work[0]?.result;
    expect(await result()).toMatchObject({ hold: "verifying", counts: true });
    await gradeWith(db, { verdict: "error", stop: { code: "infrastructure" } });
    expect(await result()).toMatchObject({ status: "review", counts: true });
    expect(selectRows(await getGradebook(teacher), { show: "review" })).toHaveLength(1);
    await send();
    await gradeWaiting(db, () => ({}));
    expect(await result()).toMatchObject({ status: "done", score: 10 });
  });

  it("can be copied by an instructor with an ordinary account only if it belongs to an LMS", async () => {
    const owner = await newClass(db);
    const teacher = { ...owner, viewer: { ...owner.viewer, role: "student" as const } };
    await refused(actions.copy(teacher, { name: "Spring" }), "forbidden");
    const url = "https://lms.example";
    const urls = { issuer: url, authUrl: url, tokenUrl: url, jwksUrl: url };
    const { id: platformId } = await db.ltiPlatform.create({
      data: { name: "LMS", clientId: "1", deployments: "*", ...urls },
    });
    await db.ltiCourse.create({
      data: { classId: owner.classId, platformId, contextId: "1", title: "Fall" },
    });
    const { id } = await actions.copy(teacher, { name: "Spring" });
    expect(await requireMember({ ...teacher, classId: id })).toMatchObject({ role: "instructor" });
  });

  it("keeps a history of overrides and excuses that outlives their author, and undoes them in turn", async () => {
    const teacher = await newClass(db);
    const student = await enroll(teacher);
    const { id: assignmentId } = await actions.assign(teacher, homework);
    await attempt(student, "2020-03-02T10:00Z");
    const cell = { assignmentId, memberId: student.memberId, reason: "Was ill" };
    for (const score of [-1, 10.5, "", "ten", "0x5"])
      await refused(actions.override(teacher, { ...cell, score }), "score-invalid");
    await refused(actions.excuse(teacher, { ...cell, reason: " " }), "reason-invalid");

    const override = await actions.override(teacher, { ...cell, score: "9,75" });
    const excuse = await actions.excuse(teacher, { ...cell, score: 1 });
    expect(await recordOf(teacher, student)).toMatchObject({ total: 0, maximum: 0 });
    await actions["undo-adjustment"](teacher, { adjustmentId: excuse.id });
    expect(await recordOf(teacher, student)).toMatchObject({ total: 9.75, percent: 97.5 });

    // Merging two rows of one student keeps the history.
    const entry = await actions.invite(teacher, { name: "Ada", role: "student" });
    await joinClass(teacher, student.viewer, { code: entry.inviteCode ?? "" });
    await actions["undo-adjustment"](teacher, { adjustmentId: override.id });
    await db.user.delete({ where: { id: teacher.viewer.id } });
    expect(await getStudentRecord(student, entry.id)).toMatchObject({
      total: 9,
      adjustments: [{ hundredths: null }, { hundredths: 975, author: null }],
    });

    let exported = "";
    for await (const piece of exportAccount(db, student.viewer)) exported += piece;
    expect(exported).toContain("Was ill");
    await db.user.delete({ where: { id: student.viewer.id } });
    expect(await db.adjustment.count({ where: { assignmentId } })).toBe(0);
  });

  it("extends several assignments for several students, and never shortens an extension", async () => {
    const teacher = await newClass(db);
    const students = [await enroll(teacher), await enroll(teacher), await enroll(teacher)];
    const { ids: assignmentIds } = await actions["assign-many"](teacher, {
      assignments: [homework, { item: "lab:other", due: "2020-03-08T23:59" }],
    });
    const memberIds = students.slice(0, 2).map(({ memberId }) => memberId);
    const extend = (input: object) =>
      actions["extend-many"](teacher, { assignmentIds, memberIds, ...input });
    const dueDays = () =>
      Promise.all(
        students.map(async (each) =>
          (await recordOf(teacher, each)).work.map(({ result }) =>
            new Date(result.dueAt ?? 0).getUTCDate(),
          ),
        ),
      );
    await refused(extend({ mode: "until", due: "2020-03-05T23:59" }), "extension-early");
    await refused(extend({ mode: "days", days: 1, memberIds: [] }), "nobody-chosen");
    await extend({ mode: "until", due: "2020-03-09T23:59", memberIds: memberIds.slice(1) });
    await Promise.all([1, 2].map(() => extend({ mode: "days", days: 3 })));
    expect((await dueDays()).join(" ")).toBe("4,11 9,11 1,8");
    await extend({ mode: "remove", assignmentIds: assignmentIds.slice(1) });
    expect((await dueDays()).join(" ")).toBe("4,8 9,8 1,8");
  });

  it("keeps the row of a student who leaves, but shows none of their later work", async () => {
    const teacher = await newClass(db);
    const student = await enroll(teacher);
    await actions.assign(teacher, {
      item: "lab:queue",
      partialCredit: true,
      due: "2020-03-01T00:00",
    });
    await attempt(student, "2020-01-01", { "two.a": "" });
    await actions.leave(student, {});
    await attempt(student, "2099-01-01");
    await refused(requireMember(student), "not-found");
    expect((await getAgenda(student, student.viewer)).classes).toEqual([]);
    expect(await recordOf(teacher, student)).toMatchObject({ total: 5, attempts: [{}] });
    expect(selectRows(await getGradebook(teacher), { show: "left" })).toHaveLength(1);

    expect((await enroll(teacher, student.viewer)).memberId).toBe(student.memberId);
    expect((await recordOf(teacher, student)).total).toBe(10);
    await actions.leave(student, {});
    await actions.update(teacher, { name: "A", timeZone: "UTC", admission: "closed" });
    await refused(enroll(teacher, student.viewer), "class-closed");
    await actions.reinstate(teacher, student);
    expect((await requireMember(student)).leftAt).toBeNull();
  });

  it("counts a lab once in an older class that assigned it to two spellings of a section", async () => {
    const teacher = await newClass(db);
    const ada = await enroll(teacher);
    await db.classMember.update({ where: { id: ada.memberId }, data: { section: "l01" } });
    await db.assignment.createMany({
      data: [
        { item: "lab:queue", section: "L01", points: 10 },
        { item: "lab:queue", section: "l01", points: 7 },
      ].map((each) => ({ ...each, kind: "lab", classId: teacher.classId })),
    });
    await attempt(ada, "2020-01-01");
    expect(await recordOf(teacher, ada)).toMatchObject({ total: 7, maximum: 7 });
  });

  it("lets an assistant comment and a student reply, and tells the other side", async () => {
    const teacher = await newClass(db);
    const student = await enroll(teacher);
    const assistant = await hireAssistant(teacher);
    const invitation = await actions.invite(teacher, { name: "Wei", role: "student" });
    await joinClass(teacher, assistant.viewer, { code: invitation.inviteCode ?? "" });
    expect((await requireMember(assistant)).role).toBe("assistant");
    await actions.assign(teacher, homework);
    await actions.assign(teacher, { item: "stage:queue:one", opens: "2099-01-01T00:00" });
    const attemptId = await attempt(student, "2020-01-01");
    const comment = { attemptId, file: "queue.ts", line: 1, text: "Why?" };
    const { id: commentId } = await actions.comment(assistant, comment);
    await actions.comment(student, { ...comment, text: "Because." });
    const unread = async (who: Scope) =>
      (await getAgenda(who, who.viewer)).unread.map(({ text }) => text);
    expect([await unread(student), await unread(teacher)]).toEqual([["Why?"], ["Because."]]);
    await actions["read-comments"](assistant, { attemptId });
    expect([await unread(student), await unread(teacher)]).toEqual([["Why?"], []]);
    const work = await loadOpenLabWork(student, student.viewer, ["queue"]);
    expect(await loadLabThreads(student, student.viewer, work, "queue")).toMatchObject([
      { comments: [{ id: commentId }, {}] },
    ]);
    await refused(actions["delete-comment"](student, { commentId }), "not-found");
    await actions["delete-comment"](assistant, { commentId });
  });

  it("exports the same scores in every format, and lists who is overdue", async () => {
    const teacher = await newClass(db);
    const ada = await enroll(teacher);
    const bob = await enroll(teacher);
    const eve = await enroll(teacher);
    await actions["update-member"](teacher, {
      ...ada,
      name: "=Ada",
      email: "a@x.org",
      section: "A",
    });
    await actions["update-member"](teacher, {
      ...bob,
      name: "Bob",
      studentNumber: "007",
      section: "B",
    });
    await actions["update-member"](teacher, {
      ...eve,
      name: "Eve",
      email: "e@x.org",
      section: "B",
    });
    const { ids } = await actions["assign-many"](teacher, {
      assignments: [
        { ...homework, section: "A", partialCredit: true },
        { ...homework, section: "B" },
        { item: "stage:queue:two", due: "2099-01-01T00:00" },
      ],
    });
    await attempt(ada, "2020-01-01", { "two.a": "" });
    const attemptId = await attempt(bob, "2020-01-01", { "two.a": "" });
    await actions.excuse(teacher, { ...bob, assignmentId: ids[1], reason: "Ill" });
    const book = await getGradebook(teacher);
    const [short, full, canvas, moodle] = csvFormats.map((format) =>
      csvWriters[format](book, selectRows(book, {}), "en").slice(1, -2).split("\r\n"),
    );
    expect(short).toEqual([
      "Name,Student ID,E-mail,Section,Total,Maximum,Percent,Queue [A] (10),Queue [B] (10),Queue · stage 2 (5),Left on,Mostly the reference solution,Opened the reference before finishing",
      "'=Ada,,a@x.org,A,5,10,50,5,,,,,",
      "Bob,007\t,,B,0,0,,,Excused,,,,",
      "Eve,,e@x.org,B,0,10,0,,0,,,,",
    ]);
    expect(full?.[2]).toMatch(/^Bob,007\t,,B,0,[^,]+,,,,,,Excused,1,1,,Started,1,1$/);
    expect(canvas).toEqual([
      "Student,ID,SIS User ID,SIS Login ID,Section,Queue,Queue · stage 2",
      "Points Possible,,,,,10,5",
      "'=Ada,,,a@x.org,A,5,",
      "Bob,,007,,B,EX,",
      "Eve,,,e@x.org,B,0,",
    ]);
    const namesakes = book.rows.map((row) => ({
      ...row,
      student: { ...row.student, name: "Wang Wei" },
    }));
    const oneSection = namesakes.filter(({ student }) => student.section === "A");
    expect(csvWriters.canvas({ ...book, rows: namesakes }, oneSection, "en")).toContain(
      "\r\nWang Wei (a@x.org),,,a@x.org,A,5,",
    );
    expect(moodle).toEqual([
      "Email address,ID number,Full name,Queue,Queue · stage 2",
      "a@x.org,unknown: =Ada,'=Ada,5,-",
      "unknown: Bob,007,Bob,-,-",
      "e@x.org,unknown: Eve,Eve,0,-",
    ]);
    expect(listOverdueStudents(book)).toMatchObject([
      { student: { name: "Eve" }, missing: [{}], unfinished: 0 },
      { student: { name: "=Ada" }, missing: [], unfinished: 1 },
    ]);
    expect(findNeighbors(book, ada.memberId, "lab:queue")).toMatchObject({
      previous: undefined,
      next: { attemptId },
    });
  });
});
