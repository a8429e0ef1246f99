import Papa from "papaparse";
import { expect, it } from "vitest";
import { exportAccount } from "@/lib/progress/export";
import { listSubmissions } from "@/lib/progress/submissions";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { formatCode } from "../basics/codes";
import { parseLocalTime } from "../basics/time";
import { joinClass } from "../members/join";
import { requireMember, type Scope } from "../model/access";
import { appliesTo } from "../model/audience";
import { getAgenda } from "../reports/agenda";
import { getAttempt } from "../reports/attempts";
import { calendarOf } from "../reports/calendar";
import { gradebookCsv } from "../reports/csv";
import { selectRows } from "../reports/filter";
import { getRegrades } from "../reports/regrades";
import { getGradebook } from "../scoring/gradebook";
import { attempt, catalogOf, enroll, gradeWaiting, lab, newClass } from "../testing";
import { actions } from ".";
import { listMembers } from "./members";

/** Due at 15:59 UTC. */
const homework = { item: "lab:queue", due: "2020-03-01T23:59", latePenalty: 10 };
const refused = (answer: Promise<unknown>, code: string) =>
  expect(answer).rejects.toMatchObject({ code });

async function resultsOf(teacher: Scope, { memberId }: { memberId: string }) {
  return (await getGradebook(teacher)).rows.find(({ student }) => student.id === memberId)?.results;
}

it("handles due dates on the days that clocks change", () => {
  expect(() => parseLocalTime("2027-03-14T02:30", "America/New_York")).toThrow("does not exist");
  expect(parseLocalTime("2027-11-07T01:30", "America/New_York")).toEqual(
    new Date("2027-11-07T06:30Z"),
  );
});

onEachDatabase("a class", (databases) => {
  it("treats sections that differ only in case as one", async () => {
    const teacher = await newClass(await databases.fresh());
    const file = btoa("name,id,section\nAda,1,Lab A\nBo,2,LAB a");
    await actions["import-roster"](teacher, { file });
    await actions.invite(teacher, { name: "Cy", section: "lab a", role: "student" });
    const students = (await listMembers(teacher)).filter(({ role }) => role === "student");
    expect(students.map(({ section }) => section)).toEqual(["Lab A", "Lab A", "Lab A"]);
    expect(appliesTo({ section: "LAB A" }, students[0]!)).toBe(true);
  });

  it("previews a roster, and imports it once", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const ada = await person(db);
    const stranger = await person(db);
    const file = Buffer.from(`name,email,id\nAda,${ada.email},1\n张伟,,2\n张伟,,2`).toString(
      "base64",
    );
    const changes = async () =>
      (await actions["preview-roster"](teacher, { file })).rows.map((row) => row.change);
    expect(await changes()).toEqual(["add", "add", "skip"]);
    expect(await listMembers(teacher)).toHaveLength(1);
    await Promise.all([1, 2].map(() => actions["import-roster"](teacher, { file })));
    expect(await changes()).toEqual(["none", "none", "skip"]);

    const code = formatCode(teacher.code).toLowerCase();
    expect(await joinClass(teacher, ada, { code })).toEqual({ id: teacher.classId });
    await actions["replace-code"](teacher, {});
    await refused(joinClass(teacher, stranger, { code }), "code-unknown");
  });

  it("makes a co-instructor by personal invitation only, and is never left without one", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const colleague = await person(db);
    const admin = await person(db, "admin");
    const { inviteCode } = await actions.invite(teacher, { ...colleague, role: "instructor" });
    const invitation = { code: inviteCode ?? "" };
    await refused(actions.leave(teacher, {}), "last-instructor");
    const scope = await enroll(teacher, colleague);
    expect((await requireMember(scope)).role).toBe("student");
    await joinClass(teacher, teacher.viewer, invitation);
    await joinClass(teacher, colleague, invitation);
    await refused(joinClass(teacher, admin, invitation), "code-unknown");
    await actions.leave(teacher, {});
    await db.user.delete({ where: { id: colleague.id } });
    await actions.adopt({ ...teacher, viewer: admin }, {});
    expect(await listMembers({ ...teacher, viewer: admin })).toMatchObject([{ userId: admin.id }]);
  });

  it("shows the same due dates, penalties and extensions in the table, the CSV and the calendar", async () => {
    const teacher = await newClass(await databases.fresh());
    const punctual = await enroll(teacher);
    const late = await enroll(teacher);
    const partial = await enroll(teacher);
    const { id: assignmentId } = await actions.assign(teacher, homework);
    await actions.assign(teacher, { item: "stage:queue:one", section: "B" });
    await refused(actions.assign(teacher, { ...homework, section: "B" }), "already-assigned");
    await actions["update-member"](teacher, {
      ...partial,
      name: "=1+1;@张",
      studentNumber: "007",
      section: "B",
    });
    await attempt(punctual, "2020-03-01T15:59:59Z");
    await attempt(punctual, "2020-03-09", { "one.a": "" });
    await attempt(late, "2020-03-02T16:00:00Z");
    await attempt(partial, "2020-02-01", { "one.hidden": "", "two.a": "" });
    expect(await resultsOf(teacher, punctual)).toMatchObject([
      { status: "done", score: 10, attempts: 2, stuck: false },
      null,
    ]);
    expect(await resultsOf(teacher, late)).toMatchObject([{ status: "late", score: 8 }, null]);
    expect(await resultsOf(teacher, partial)).toMatchObject([
      { status: "overdue" },
      { status: "started" },
    ]);

    await attempt(partial, "2020-02-02", { "two.a": "" });
    await refused(
      actions.extend(teacher, { ...late, assignmentId, due: "2020-02-03T08:00" }),
      "extension-early",
    );
    await actions.extend(teacher, { ...late, assignmentId, due: "2020-03-03T08:00" });
    expect(await resultsOf(teacher, late)).toMatchObject([
      { status: "done", score: 10, extended: true },
      null,
    ]);
    expect(calendarOf(await getAgenda(late, late.viewer), "http://localhost", "zh")).toMatch(
      /DTSTART:20200303T000000Z.*SUMMARY:队列/s,
    );

    const book = await getGradebook(teacher);
    expect(selectRows(book, { sort: "-total" }).map(({ total }) => total)).toEqual([10, 10, 5]);
    const csv = gradebookCsv(book, selectRows(book, { show: "overdue" }), "zh");
    expect(csv.slice(0, 3)).toBe("\ufeff姓名");
    expect(Papa.parse(csv, { skipEmptyLines: true }).data.slice(1)).toEqual([
      [
        "'=1+1;'@张",
        "007\t",
        "",
        "B",
        "5",
        expect.any(String),
        "0",
        "已逾期",
        "2",
        "1",
        "5",
        "已完成",
        "2",
        "1",
      ],
    ]);
  });

  it("counts nothing that the server did not sign", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const honest = await enroll(teacher);
    const forger = await enroll(teacher);
    const userId = forger.viewer.id;
    await actions.assign(teacher, { item: "stage:queue:one" });
    const passed = await attempt(honest, "2020-01-01");
    const submissionId = await attempt(forger, "2020-01-01", { "one.a": "" });
    await getGradebook(teacher);
    const grade = await db.grade.findUniqueOrThrow({ where: { submissionId: passed } });
    const cache = await db.transcript.findUniqueOrThrow({
      where: { userId: honest.viewer.id },
    });
    await db.grade.update({ where: { submissionId }, data: { ...grade, submissionId } });
    await db.transcript.update({ where: { userId }, data: { ...cache, userId } });
    await db.stageProgress.create({
      data: { userId, lab: "queue", stage: "one", doneAt: new Date() },
    });
    expect(await resultsOf(teacher, forger)).toMatchObject([{ status: "open", score: 0 }]);
    // As on a site whose grades are older than its classes.
    await db.transcript.deleteMany();
    expect(await resultsOf(teacher, honest)).toMatchObject([{ status: "done" }]);
  });

  it("keeps a comment within its class, tells the student, exports it, and deletes it with the account", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const other = await newClass(db);
    const student = await enroll(teacher);
    await enroll(other, student.viewer);
    for (const each of [teacher, other]) await actions.assign(each, homework);
    await attempt(student, "2020-01-01", { "one.a": "" }, { source: "// first" });
    const attemptId = await attempt(student, "2020-01-02");
    const comment = { attemptId, file: "queue.ts", line: 2, text: "Name this." };
    await refused(actions.comment(teacher, { ...comment, line: 3 }), "comment-invalid");
    await actions.comment(teacher, comment);
    expect(await getAttempt(other, attemptId)).toMatchObject({
      comments: [],
      previousFiles: { "queue.ts": "// first" },
    });
    await actions["read-comments"](teacher, comment);
    expect(await getAgenda(student, student.viewer)).toMatchObject({
      work: [{}, {}],
      unread: [{ line: 2 }],
    });
    await actions["read-comments"](student, comment);
    expect((await getAgenda(student, student.viewer)).unread).toEqual([]);

    let exported = "";
    for await (const piece of exportAccount(db, student.viewer)) exported += piece;
    expect(exported).toContain("Name this.");
    await db.user.delete({ where: { id: student.viewer.id } });
    expect([
      await db.classMember.count(),
      await db.lineComment.count(),
      await db.transcript.count(),
    ]).toEqual([2, 0, 0]);
  });

  it("freezes when it is archived", async () => {
    const teacher = await newClass(await databases.fresh());
    const student = await enroll(teacher);
    await actions.assign(teacher, homework);
    await refused(actions.delete(teacher, {}), "class-active");
    await actions.archive(teacher, { archived: true });
    await refused(getAttempt(teacher, await attempt(student, "2099-01-01")), "not-found");
    await refused(actions.assign(teacher, { item: "lesson:intro" }), "class-archived");
    await refused(enroll(teacher), "class-closed");
    expect(await resultsOf(teacher, student)).toMatchObject([{ attempts: 0 }]);
    await actions.archive(teacher, { archived: false });
    expect(await resultsOf(teacher, student)).toMatchObject([{ status: "late", score: 0 }]);
  });

  it("re-grades: a new pass counts from the old submission, and no one loses one", async () => {
    const db = await databases.fresh();
    const teacher = { ...(await newClass(db)), catalog: catalogOf({ ...lab, version: "v2" }) };
    const lucky = await enroll(teacher);
    const wronged = await enroll(teacher);
    const { id: assignmentId } = await actions.assign(teacher, homework);
    await attempt(lucky, "2020-02-01");
    await attempt(wronged, "2020-02-01", { "two.a": "" });
    await attempt(wronged, "2020-04-01", { "two.a": "" });
    expect(await actions.regrade(teacher, { assignmentId })).toEqual({ queued: 3 });
    expect(await actions.regrade(teacher, { assignmentId })).toEqual({ queued: 0 });
    await gradeWaiting(db, (userId): Record<string, string> =>
      userId === lucky.viewer.id ? { "one.a": "" } : {},
    );
    const { rows } = await getRegrades(teacher, assignmentId);
    expect(rows.map(({ change }) => change).sort()).toEqual(["gained", "gained", "kept"]);
    const submissions = await listSubmissions(db, lucky.viewer);
    expect(submissions.map(({ isCopy }) => isCopy)).toEqual([true, undefined]);
    expect(await resultsOf(teacher, lucky)).toMatchObject([
      { status: "done", score: 10, attempts: 1 },
    ]);
    expect(await resultsOf(teacher, wronged)).toMatchObject([
      { status: "done", score: 10, attempts: 2, regraded: true },
    ]);
  });
});
