import { expect, it } from "vitest";
import { exportAccount } from "@/lib/progress/export";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { refused } from "@/tests/helpers/lms/campus";
import { createClass, readRecord } from "@/tests/helpers/score-history";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { listMembers } from "../actions/members";
import { ensureAssigned } from "../lti/courses";
import { deleteAccount } from "../members/delete-account";
import { eraseRecords } from "../members/erase";
import { joinClass } from "../members/join";
import { getGradebook } from "../scoring/gradebook";
import { attempt, gradeWith, lab } from "../testing";
import { courseOf, gradeStages, labWith, publish, waitingIds } from "../testing/course";
import { answer, examOf, inMinutes, sit } from "../testing/exams";
import { mission, runOf, save } from "../testing/missions";
import { openExamResults } from "../work/exam-results";
import { startMission } from "../work/missions";
import { getExamStanding } from "../work/sitting";
import { addEntry } from "./entries";
import { listChanges, listScoreChanges } from "./list";
import { recordScores } from "./record";

const corrected = courseOf([{ ...lab, version: "v2" }]);

it("asks for no reason when something is created", () => {
  const names = ["assign", "assign-many", "add-column", "save-exam", "unassign"] as const;
  expect(names.filter((name) => actions[name].asksReason({}))).toEqual(["unassign"]);
  expect(actions["save-exam"].asksReason({ examId: "midterm" })).toBe(true);
});

onEachDatabase("the history of scores", (databases, provider) => {
  it("follows a score through each action, and outlives the assignment", async () => {
    const { db, teacher, ada, bob, assignmentId } = await createClass(await databases.fresh());
    await publish([teacher], courseOf([labWith(["one", "two", "three"])]));
    // This action takes no member, so naming Bob must not leave Ada out.
    await actions["adopt-lab"](teacher, { ...bob, assignmentId, reason: "Longer" });
    const { id } = await actions.override(teacher, {
      ...ada,
      assignmentId,
      score: 20,
      reason: "Oral",
    });
    await actions["undo-adjustment"](teacher, { adjustmentId: id });
    await actions.excuse(teacher, { ...ada, assignmentId, reason: "Ill" });
    await actions.unassign(teacher, { assignmentId });
    expect(await readRecord(ada)).toEqual([
      "adopt-lab (15/30)>(10/30) Longer",
      "override (10/30)>(20/30) Oral",
      "undo-adjustment (20/30)>(10/30)",
      "excuse (10/30)>excused Ill",
      "unassign excused>",
    ]);
    await refused(listScoreChanges(bob, { memberId: ada.memberId }), "not-found");
    await refused(listScoreChanges(bob, { changeIds: [] }), "forbidden");

    let exported = "";
    for await (const piece of exportAccount(db, bob.viewer)) exported += piece;
    expect(exported).toContain('"before":"(15/30)","after":"(10/30)"');
    expect(exported).not.toContain(ada.memberId);
    await eraseRecords(db, teacher.viewer, ada.viewer.email, ada.viewer.id);
    expect(await db.scoreChange.count()).toBe(2);
  });

  it("has each of several concurrent marks once, and the totals that weights move", async () => {
    const { db, teacher, ada, bob } = await createClass(await databases.fresh());
    await db.assignment.updateMany({ data: { dueAt: new Date("2020-03-01") } });
    const criterion = { name: "Design", points: 10 };
    const { id: assignmentId } = await actions["add-column"](teacher, {
      name: "Talk",
      rubric: [criterion],
    });
    const mark = { ...ada, assignmentId, marks: [{ ...criterion, score: 10 }], comment: "Clear" };
    await db.transcript.deleteMany();
    await Promise.all([1, 2, 3, 4].map(() => actions.mark(teacher, mark)));
    const ofBob = { where: { userId: bob.viewer.id } };
    expect(await db.transcript.count(ofBob), "reading Bob's scores would rebuild this").toBe(0);
    const { item } = await db.assignment.findUniqueOrThrow({ where: { id: assignmentId } });
    const categories = [
      { name: "Labs", weight: 50, kinds: ["lab"] },
      { name: "Talks", weight: 50, items: [item] },
    ];
    await actions["set-categories"](teacher, { categories });
    expect(await readRecord(ada)).toEqual(["mark >10/10 Clear", "set-categories 62.5%>75%"]);
    expect(await readRecord(bob)).toEqual([]);
  });

  it("credits a re-grade when it arrives, but not with a student's own work", async () => {
    const { db, teacher, ada, bob, assignmentId } = await createClass(await databases.fresh());
    await publish([teacher], corrected);
    await actions.regrade(teacher, { assignmentId, reason: "Wrong test" });
    const reruns = { id: { in: await waitingIds(db) } };
    await db.submission.updateMany({
      where: reruns,
      data: { leaseUntil: new Date(Date.now() + 1) },
    });
    await attempt(bob, "2020-02-02");
    await actions["update-assignment"](teacher, { assignmentId, points: 60 });
    wait(1);
    await gradeStages(teacher, () => []);
    await actions.override(teacher, { ...ada, assignmentId, score: 50, reason: "Oral" });
    expect(await readRecord(ada)).toEqual([
      "update-assignment (15/30)>(30/60)",
      "regrade-results (30/60)>60/60 Wrong test",
      "override 60/60>(50/60) Oral",
    ]);
    expect(await readRecord(bob)).toEqual(["update-assignment 30/30>60/60"]);
    expect(await db.awaitedGrade.count()).toBe(0);
  });

  it("records only the arrived grades that a page shows", async () => {
    const { db, teacher, ada, assignmentId } = await createClass(await databases.fresh());
    await publish([teacher, ada], corrected);
    await actions.regrade(teacher, { assignmentId });
    await gradeStages(teacher, () => []);
    await listChanges(teacher, { kind: "account-deleted" });
    expect(await db.awaitedGrade.count()).toBe(2);
    expect(await readRecord(ada)).toEqual(["regrade (15/30)>30/30"]);
    expect(await db.awaitedGrade.count()).toBe(1);
  });

  it("has one entry for an undo from two tabs", async () => {
    const { teacher, ada, assignmentId } = await createClass(await databases.fresh());
    const { id } = await actions.excuse(teacher, { ...ada, assignmentId, reason: "Ill" });
    await actions["undo-adjustment"](teacher, { adjustmentId: id });
    await actions["undo-adjustment"](teacher, { adjustmentId: id });
    expect(await listChanges(teacher, { kind: "undo-adjustment" })).toHaveLength(1);
  });

  it.each([
    { order: ["roster"], changes: "" },
    { order: ["roster", "own"], changes: " (8/10)>(5/10)" },
    { order: ["own", "roster"], changes: " (5/10)>(8/10)" },
  ])("records only the score that a merge replaces: $order", async ({ order, changes }) => {
    const { teacher, ada } = await createClass(await databases.fresh());
    const { id: assignmentId } = await actions.assign(teacher, { item: "lab:other" });
    const rosterEntry = await actions.invite(teacher, { name: "Ada", role: "student" });
    for (const reason of order) {
      const cell = reason === "own" ? { ...ada, score: 5 } : { memberId: rosterEntry.id, score: 8 };
      await actions.override(teacher, { ...cell, assignmentId, reason });
      wait(1);
    }
    await joinClass(teacher, ada.viewer, { code: rosterEntry.inviteCode ?? "" });
    expect((await readRecord(ada)).at(-1)).toBe(`merge-seats${changes}`);
  });

  it("credits a replay that an instructor asked for, and work that an LMS assigned", async () => {
    const { db, teacher, ada } = await createClass(await databases.fresh());
    await actions.assign(teacher, { item: "mission:outage", points: 20 });
    await save(ada, runOf((await startMission(ada, mission)).seed, ["fix"], { isFinished: true }));
    await gradeWith(db, { verdict: "error", stop: { code: "infrastructure" } });
    const { id: runId } = await db.missionRun.findFirstOrThrow();
    await actions["verify-again"](teacher, { runId });
    await gradeWith(db);
    await attempt(ada, "2020-02-02", {}, { labId: "other" });
    await ensureAssigned(teacher, teacher.classId, teacher.catalog.items.get("lab:other")!);
    expect(await readRecord(ada)).toEqual(["verify-again >20/20", "lms-assign >10/10"]);
  });

  it("leaves out a grade and a deadline that fall within an action", async () => {
    const { db, teacher, ada } = await createClass(await databases.fresh());
    await actions.assign(teacher, { item: "lab:other", due: inMinutes(10) });
    let graded: Promise<unknown> | undefined;
    await recordScores(teacher, { classId: teacher.classId }, async (inside) => {
      graded ??= attempt(ada, "2020-02-02");
      // SQLite makes the student wait for the transaction.
      if (provider === "postgresql") await graded;
      wait(20);
      await addEntry(inside.db, inside, { kind: "update" });
    });
    await graded;
    expect((await getGradebook(teacher)).rows[0]).toMatchObject({ total: 30, maximum: 40 });
    expect(await db.scoreChange.count()).toBe(0);
  });

  it("shows an earlier release's override, without a score before it", async () => {
    const { db, teacher, ada, assignmentId } = await createClass(await databases.fresh());
    wait(1);
    const data = { assignmentId, memberId: ada.memberId, hundredths: 2000, reason: "Oral" };
    const { id: adjustmentId } = await db.adjustment.create({ data });
    expect((await listChanges(teacher))[0]).toMatchObject({
      titles: [lab.title],
      adjustments: [data],
    });
    wait(1);
    await actions["undo-adjustment"](teacher, { adjustmentId });
    expect(await readRecord(ada)).toEqual(["override Oral", "undo-adjustment (20/30)>(15/30)"]);
  });

  it("tells a student no hidden score, and no repair's details before the solutions", async () => {
    const { teacher, ada, bob } = await createClass(await databases.fresh());
    const { examId, assignmentId, taskIds } = await examOf(teacher, { solutions: "withheld" });
    await answer(ada, examId, await sit(ada, examId), 2, true);
    await actions["task-score"](teacher, { ...ada, assignmentId, taskId: taskIds[0], score: 5 });
    wait(90);
    await actions["drop-task"](teacher, {
      examId,
      taskId: taskIds[2],
      dropped: true,
      reason: "B is right",
    });
    expect(await readRecord(ada)).toEqual(["drop-task 11/40>5/34"]);
    await actions["exam-solutions"](teacher, { examId, solutions: "after-close" });
    await openExamResults(ada, examId);
    expect(await readRecord(ada)).toEqual(["task-score", "drop-task 11/40>5/34 B is right"]);
    expect(await readRecord(bob), "Bob may still get a make-up").toEqual(["drop-task 0/40>0/34"]);
  });

  it("has a repair and the release, and no trace of a refused repair", async () => {
    const { db, teacher, ada } = await createClass(await databases.fresh());
    const { examId, taskIds } = await examOf(teacher, { solutions: "withheld" });
    await sit(ada, examId);
    wait(90);
    const { source } = await db.draw.findFirstOrThrow({ where: { taskId: taskIds[2] } });
    const repair = (correction: string) =>
      actions["correct-entry"](teacher, { examId, source, correction, askFirst: true });
    await repair("full-credit");
    await refused(repair("none"), "scores-would-change");
    await actions["exam-solutions"](teacher, { examId, solutions: "after-close", askFirst: true });
    const kinds = (await listChanges(teacher, { examId })).map(({ kind }) => kind);
    expect(kinds).toEqual(["solutions-after-close", "full-credit", "create-exam"]);
    expect(await readRecord(ada)).toEqual(["full-credit 0/40>6/40"]);
  });

  it.each(["the code", "an invitation", "the roster"])(
    "gives a removed student the same sitting when they return by %s",
    async (way) => {
      const { db, teacher, ada } = await createClass(await databases.fresh());
      const { name, email } = ada.viewer;
      await actions["update-member"](teacher, { ...ada, name, email, section: "A" });
      const times = ["A", "B"].map((section) => ({ section, opens: inMinutes(0) }));
      const { examId } = await examOf(teacher, { times });
      const { sittingId } = (await sit(ada, examId)).standing;
      await actions["remove-member"](teacher, ada);
      expect((await getGradebook(teacher)).rows).toHaveLength(1);
      expect(await listMembers(teacher)).toHaveLength(2);
      await refused(sit(ada, examId), "not-found");
      await refused(deleteAccount(teacher, ada.viewer, {}), "deletion-during-exam");

      let { code } = teacher;
      if (way === "the roster") {
        await actions["import-roster"](teacher, {
          file: btoa(`Name,Email,Section\n${name},${email},B`),
        });
      }
      if (way === "an invitation") {
        const rosterEntry = await actions.invite(teacher, {
          name,
          email,
          section: "B",
          role: "student",
        });
        const { id } = await db.assignment.findFirstOrThrow({ where: { section: "B" } });
        await actions.excuse(teacher, {
          memberId: rosterEntry.id,
          assignmentId: id,
          reason: "Has sat it",
        });
        code = rosterEntry.inviteCode ?? "";
      }
      await joinClass(teacher, ada.viewer, { code });
      if (way === "the roster") {
        const entry = await db.classMember.findFirstOrThrow({ where: { section: "B" } });
        const decisions = [{ memberId: ada.memberId, entryId: entry.id }];
        await actions["confirm-students"](teacher, { decisions });
      }
      expect(await getExamStanding(ada, examId)).toMatchObject({ sittingId });
      // The sitting in section A replaces the invited entry's excuse in section B.
      const rejoin = way === "an invitation" ? "rejoin excused> >(15/30)" : "rejoin >(15/30)";
      expect(await readRecord(ada)).toEqual(
        expect.arrayContaining(["remove-member (15/30)>", rejoin]),
      );
    },
  );

  it("keeps a removed student out of a class with a roster, and frees their entry", async () => {
    const { db, teacher, ada } = await createClass(await databases.fresh());
    const entry = { name: "Noor", studentNumber: "7" };
    await actions["update-member"](teacher, { ...ada, ...entry });
    await actions.update(teacher, { name: "A", timeZone: "UTC", admission: "roster" });
    await actions["remove-member"](teacher, ada);
    const request = { ...entry, code: teacher.code };
    await joinClass(teacher, ada.viewer, request);
    await refused(readRecord(ada), "not-found");
    const { inviteCode } = await actions.invite(teacher, { ...entry, role: "student" });
    const noor = await person(db);
    await joinClass(teacher, noor, { code: inviteCode ?? "" });
    expect(await readRecord({ ...teacher, viewer: noor })).toEqual(["join-invited"]);
  });
});
