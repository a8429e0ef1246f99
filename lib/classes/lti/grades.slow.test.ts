import { expect, it, onTestFinished, vi } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import type { LmsCourse } from "@/tests/helpers/lms/course";
import type { Scope } from "../model/access";
import { actions } from "../actions";
import { getGradebook } from "../scoring/gradebook";
import { startMission } from "../work/missions";
import { mission, runOf, save } from "../testing/missions";
import { attempt, gradeWaiting } from "../testing";
import { getConnections } from "./connections";
import { sendDueGrades } from "./grades";
import { savePlatform } from "./platforms";
import { campus, refused } from "@/tests/helpers/lms/campus";

const past = "2020-01-01T00:00";
const future = "2999-01-01T00:00";

const addStudents = (course: LmsCourse, ...ids: string[]) =>
  course.members.push(...ids.map((id) => ({ id, role: "student" as const })));
const connectionOf = async (teacher: Scope) => (await getConnections(teacher)).courses[0];

/** Expects the LMS and the gradebook both to have these totals, as "score/maximum" by student. */
async function expectTotals(teacher: Scope, course: LmsCourse, expected: Record<string, string>) {
  const { rows } = await getGradebook(teacher);
  for (const [id, text] of Object.entries(expected)) {
    const [total, maximum] = text.split("/").map(Number);
    expect(course.totalOf(id), `${id} in the LMS`).toEqual({ total, maximum });
    expect(
      rows.find(({ student }) => student.ltiUserId === id),
      id,
    ).toMatchObject({ total, maximum });
  }
}

onEachDatabase("LTI grades", (databases) => {
  it("sends a mission's score when its replay has finished", async () => {
    const { teacher, lms, connect, open, send } = await campus(await databases.fresh(), "moodle");
    addStudents(lms.course, "ada", "absent");
    await connect();
    const ada = await open("ada");
    await open("absent");
    await actions.assign(teacher, { item: "mission:outage", due: past });
    await save(ada, runOf((await startMission(ada, mission)).seed, ["fix"], { isFinished: true }));
    await send();
    await expectTotals(teacher, lms.course, { absent: "0/10" });
    expect(lms.course.totalOf("ada")).toEqual({ total: 0, maximum: 0 });
    await gradeWaiting(teacher.db, () => ({}));
    await send();
    await expectTotals(teacher, lms.course, { ada: "10/10" });
  });

  it.each(["moodle", "canvas"] as const)(
    "keeps the totals in %s equal to the gradebook's",
    async (product) => {
      const { teacher, lms, connect, open, send } = await campus(await databases.fresh(), product);
      const { course } = lms;
      addStudents(course, "early", "late", "absent");
      await connect();
      const early = await open("early");
      const late = await open("late");
      const absent = await open("absent");
      const terms = { due: past, latePenalty: 50 };
      const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue", ...terms });
      await actions.assign(teacher, { item: "lab:other", due: future });
      await attempt(early, "2019-01-01");
      await attempt(early, "2019-01-01", {}, { labId: "other" });
      await attempt(late, "2020-01-01");
      async function expectSent(totals: Record<string, string>) {
        await send();
        await expectTotals(teacher, course, totals);
      }
      await expectSent({ early: "20/20", late: "5/10", absent: "0/10" });
      // As the second release stored it.
      await teacher.db.classMember.updateMany({
        where: { ltiUserId: "absent" },
        data: { ltiScores: JSON.stringify({ [assignmentId]: `0/10 ${course.columns[0]?.id}` }) },
      });
      await send();
      expect(course.scoreRequests).toBe(4);

      const cell = { assignmentId, memberId: absent.memberId, reason: "Agreed" };
      const { id: adjustmentId } = await actions.excuse(teacher, cell);
      await actions.override(teacher, { ...cell, memberId: late.memberId, score: 7.5 });
      await expectSent({ late: "7.5/10", absent: "0/0" });
      await actions["undo-adjustment"](teacher, { adjustmentId });
      await expectSent({ absent: "0/10" });
      await actions.extend(teacher, { ...cell, due: future });
      await expectSent({ absent: "0/0" });
      expect(course.columns[0]?.submitted).toEqual(new Set(["early", "late"]));

      await actions["update-assignment"](teacher, { assignmentId, ...terms, points: 30 });
      await expectSent({ early: "40/40", late: "7.5/30", absent: "0/0" });
      await actions.unassign(teacher, { assignmentId });
      await expectSent({ early: "10/10", late: "0/0" });
      course.columns = [];
      await expectSent({ early: "10/10" });
    },
  );

  it("sends the classmates' scores if one student's row is damaged, and names that student", async () => {
    const { teacher, lms, connect, open, send } = await campus(await databases.fresh(), "moodle");
    addStudents(lms.course, "ada", "bob");
    await connect();
    const ada = await open("ada");
    const bob = await open("bob");
    await actions.assign(teacher, { item: "lab:queue", due: past });
    await attempt(ada, "2019-01-01");
    await send();
    await attempt(bob, "2019-01-01");
    await teacher.db.classMember.update({ where: { id: ada.memberId }, data: { ltiScores: "{" } });
    const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    await refused(send(), "lti-unreachable", new RegExp(`^${ada.entry.name}: .*ltiScores`));
    await expectTotals(teacher, lms.course, { ada: "10/10", bob: "10/10" });
    expect(log.mock.calls[0]?.[0]).toContain(ada.memberId);
  });

  it("gives no two columns the same name", async () => {
    const { teacher, lms, connect, open, send } = await campus(await databases.fresh(), "canvas");
    addStudents(lms.course, "ada");
    await connect();
    await open("ada");
    const rubric = [{ name: "Explains", points: 5 }];
    await actions["add-column"](teacher, { name: "Weighted total", rubric });
    await send();
    await actions["set-categories"](teacher, {
      categories: [{ name: "All", weight: 100, kinds: ["manual"] }],
    });
    await send();
    expect(lms.course.columns).toMatchObject([
      { label: "Weighted total #2", scoreMaximum: 5 },
      { label: "Weighted total", scoreMaximum: 100 },
    ]);
  });

  it("fills one column for an assignment, however its links are added", async () => {
    const { teacher, lms, connect, open, pick, send } = await campus(
      await databases.fresh(),
      "canvas",
    );
    const { course } = lms;
    addStudents(course, "ada");
    await actions.assign(teacher, { item: "lab:queue", points: 20 });
    await connect();
    await attempt(await open("ada"), "2020-01-01");
    await Promise.all([send(), send()]);
    expect(course.columns).toMatchObject([{ scores: { ada: 20 } }]);

    await pick(["lab:queue"]);
    await send();
    expect(course.columns.map(({ scores }) => scores)).toEqual([{}, { ada: 20 }]);
    course.columns.shift();
    await pick(["lab:queue"]);
    expect((await open("ada", "1")).path).toMatch(/^\/labs\/queue#assignment-/);
    await send();
    expect(course.columns.map(({ scores }) => scores)).toEqual([{ ada: 20 }, {}]);
    expect((await connectionOf(teacher))?.duplicated).toMatchObject([{ en: "Queue" }]);

    // The remaining link's column has no resource id, and Canvas gave it a maximum of 0.
    course.columns.shift();
    await send();
    await expectTotals(teacher, course, { ada: "20/20" });
    for (const column of course.columns) column.scoreMaximum = 50;
    await send();
    expect(course.columns).toMatchObject([{ scoreMaximum: 50 }]);
  });

  it("sends the scores of linked assignments when it may not manage columns", async () => {
    const db = await databases.fresh();
    const { teacher, lms, connect, open, pick, send } = await campus(db, "moodle");
    lms.managesColumns = false;
    addStudents(lms.course, "ada");
    await connect();
    await refused(pick([]), "lti-nothing-picked");
    await pick(["lesson:intro", "stage:queue:one"]);
    await actions.assign(teacher, { item: "lab:other" });
    const ada = await open("ada");
    await attempt(ada, "2020-01-01", { "two.a": "" });
    await send();
    expect(lms.course.columns).toMatchObject([
      { resourceId: "stage:queue:one", scores: { ada: 5 } },
    ]);
    expect(await connectionOf(teacher)).toMatchObject({
      error: null,
      withoutColumn: [{ en: "Queue" }],
    });

    // A connection that was stored without its scopes.
    await db.ltiCourse.updateMany({ data: { scopes: null } });
    const { id: assignmentId, points } = await db.assignment.findFirstOrThrow({
      where: { item: "stage:queue:one" },
    });
    await actions.override(teacher, {
      assignmentId,
      memberId: ada.memberId,
      score: points,
      reason: "Why",
    });
    await refused(send(), "lti-unreachable", /^HTTP 400 invalid_scope/);
    expect(lms.course.totalOf("ada").total).toBe(points);
  });

  it.each([
    ["moodle", "HTTP 400 Incorrect score received"],
    ["canvas", "HTTP 422 User not found in course"],
  ] as const)(
    "waits out an outage of %s, and reports a refusal in its words",
    async (product, reason) => {
      const { teacher, lms, connect } = await campus(await databases.fresh(), product);
      addStudents(lms.course, "dropout", "ada", "bo");
      await connect();
      await actions["lms-roster"](teacher, {});
      await actions.assign(teacher, { item: "lab:queue", due: past });
      async function scoresAfterAMinute() {
        vi.advanceTimersByTime(60_000);
        await sendDueGrades(teacher, Date.now());
        return lms.course.columns[0]?.scores;
      }
      lms.down = true;
      await scoresAfterAMinute();
      expect((await connectionOf(teacher))?.error).toContain("HTTP 503 Down for maintenance");
      lms.down = false;
      lms.course.members.splice(1, 1);
      expect(await scoresAfterAMinute()).toBeUndefined();
      expect(await scoresAfterAMinute()).toEqual({ ada: 0, bo: 0 });
      expect((await connectionOf(teacher))?.error).toContain(`dropout: ${reason}`);
      await actions.archive(teacher, { archived: true });
      await scoresAfterAMinute();
      const requests = lms.course.scoreRequests;
      await scoresAfterAMinute();
      expect(lms.course.scoreRequests, "an archived class retries too").toBe(requests + 1);
      await actions.archive(teacher, { archived: false });
      await actions["lms-roster"](teacher, {});
      await scoresAfterAMinute();
      expect(await getConnections(teacher)).toMatchObject({
        courses: [{ error: null }],
        unmatched: 1,
      });
    },
  );

  /** A Canvas course in which three students are overdue, and have their zeros. */
  async function overdueInCanvas() {
    const school = await campus(await databases.fresh(), "canvas");
    const { teacher, lms, connect, send } = school;
    addStudents(lms.course, "ada", "bo", "cy");
    await connect();
    await actions["lms-roster"](teacher, {});
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:queue", due: past });
    await send();
    return { ...school, course: lms.course, assignmentId };
  }

  it("keeps its own column until Canvas's link is published, and tries that link once a pass", async () => {
    const { teacher, course, open, pick, send } = await overdueInCanvas();
    await pick(["lab:queue"]);
    const link = course.columns[1]!;
    link.unpublished = true;
    await attempt(await open("ada"), "2019-01-01");
    const before = course.scoreRequests;
    await refused(send(), "lti-unreachable", /^Queue, \w+: HTTP 422 .*unpublished/);
    expect(course.scoreRequests - before, "one for the link, and Ada's pass").toBe(2);
    await expectTotals(teacher, course, { ada: "10/10", bo: "0/10" });

    link.unpublished = false;
    await send();
    expect(course.columns.map(({ scores }) => scores)).toEqual([{}, { ada: 10, bo: 0, cy: 0 }]);
    await expectTotals(teacher, course, { ada: "10/10", bo: "0/10" });
  });

  it("sends the other students' scores after a 403 for one", async () => {
    const { teacher, course, open, send } = await overdueInCanvas();
    for (const id of ["ada", "bo", "cy"]) await attempt(await open(id), "2019-01-01");
    course.forbidden.add("ada").add("bo");
    await refused(send(), "lti-unreachable", /HTTP 403/);
    await expectTotals(teacher, course, { cy: "10/10" });
  });

  it.each([404, 422] as const)(
    "backs off from a concluded Canvas course that answers %i",
    async (status) => {
      const { teacher, course, assignmentId, send } = await overdueInCanvas();
      await actions["update-assignment"](teacher, { assignmentId, due: future });
      course.concluded = status;
      const before = course.scoreRequests;
      for (let minute = 0; minute < 15; minute++) {
        vi.advanceTimersByTime(60_000);
        await sendDueGrades(teacher, Date.now());
      }
      expect(course.scoreRequests).toBe(before);
      expect(await teacher.db.ltiCourse.findFirst()).toMatchObject({
        failures: 4,
        error: expect.stringContaining(`HTTP ${status}`),
      });
      course.concluded = undefined;
      await send();
      expect(course.columns).toMatchObject([{ scores: {} }]);
      await expectTotals(teacher, course, { ada: "0/0" });
    },
  );

  it("uses one of Canvas's attempts for a student, however often the score changes", async () => {
    const { teacher, course, assignmentId, open, send } = await overdueInCanvas();
    const column = course.columns[0]!;
    const ada = await open("ada");
    const bo = await open("bo");
    const override = ({ memberId }: typeof ada, score: number) =>
      actions.override(teacher, { assignmentId, memberId, score, reason: "Agreed" });
    await attempt(ada, "2019-01-01");
    await send();
    await override(ada, 7);
    await send();
    expect(column).toMatchObject({ attempts: { ada: 1 }, scores: { ada: 7 } });

    // Release 0.3.0 did not record whose work it had submitted.
    column.allowedAttempts = column.attempts.bo = 1;
    await attempt(bo, "2019-01-01");
    await actions.excuse(teacher, { assignmentId, memberId: ada.memberId, reason: "Ill" });
    await send();
    await expectTotals(teacher, course, { ada: "0/0", bo: "10/10" });
  });

  it("sends each of a class's courses the scores of its own students", async () => {
    const db = await databases.fresh();
    const { teacher, lms, connect, open, send } = await campus(db, "moodle");
    const { course, secondCourse } = lms;
    addStudents(course, "ada", "both");
    addStudents(secondCourse, "bo", "both");
    await connect();
    await attempt(await open("ada"), "2019-01-01");
    await connect(secondCourse);
    await actions["lms-roster"](teacher, {});
    await db.classMember.updateMany({ data: { section: "A" } });
    await db.classMember.updateMany({ where: { ltiUserId: "bo" }, data: { section: "B" } });
    await actions.assign(teacher, { item: "lab:queue", due: past, section: "A" });
    await actions.assign(teacher, { item: "lab:queue", due: past, section: "B", points: 30 });
    await send();
    await expectTotals(teacher, course, { ada: "10/10", both: "0/10" });
    await expectTotals(teacher, secondCourse, { bo: "0/30", both: "0/10" });
    expect([course.columns.length, secondCourse.columns.length]).toEqual([1, 2]);

    course.members.push({ id: "tutor", role: "assistant" });
    addStudents(secondCourse, "tutor");
    await open("tutor");
    expect((await open("tutor", "course", secondCourse)).entry.role).toBe("assistant");

    await actions["lms-disconnect"](teacher, { courseId: (await connectionOf(teacher))?.id });
    expect((await getConnections(teacher)).courses).toMatchObject([{ title: "CS 425 c2" }]);
    const elsewhere = await campus(db, "canvas");
    await db.classMember.create({
      data: {
        classId: teacher.classId,
        userId: elsewhere.teacher.viewer.id,
        name: "Colleague",
        role: "instructor",
      },
    });
    Object.assign(elsewhere.teacher, { classId: teacher.classId });
    await refused(elsewhere.connect(), "lti-other-platform");
  });

  it("explains a refused token, uses the registered audience, and copes with a clock that differs", async () => {
    const db = await databases.fresh();
    const { teacher, admin, lms, connect, pick } = await campus(db, "moodle");
    await connect();
    lms.blocksKeyset = true;
    await refused(actions["lms-roster"](teacher, {}), "lti-unreachable", /404 Exception.*jwks/);
    lms.blocksKeyset = false;
    lms.audience = "https://lms.example/auth/token";
    await refused(actions["lms-roster"](teacher, {}), "lti-unreachable", /invalid_grant.*"aud"/);
    await savePlatform(db, admin, { ...lms.registration, audience: lms.audience });
    for (lms.clockAhead of [-270, -20, 270]) {
      await actions["lms-roster"](teacher, {});
      await pick(["lesson:intro"]);
    }
  });
});
