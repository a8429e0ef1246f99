import { expect, it } from "vitest";
import { deleteUser, erasePerson } from "@/lib/admin/users";
import type { Database } from "@/lib/db";
import { submit } from "@/lib/progress/submissions";
import { lab, person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { refused } from "@/tests/helpers/lms/campus";
import { createClass, readRecord } from "@/tests/helpers/score-history";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { listChanges } from "../history/list";
import { requireMember, type Scope } from "../model/access";
import { csvFormats, csvWriters } from "../reports/csv";
import { getRegrades } from "../reports/regrades";
import { getStudentRecord } from "../reports/student-record";
import { getGradebook } from "../scoring/gradebook";
import { attempt, gradeWith } from "../testing";
import { answer, examOf, inMinutes, play, replayAll, sit } from "../testing/exams";
import { mission, runOf, save } from "../testing/missions";
import { problemSetOf } from "../testing/problem-sets";
import { startMission } from "../work/missions";
import { deleteAccount } from "./delete-account";
import { joinClass } from "./join";

/** Ada and Bob have done the same work, of every kind. */
async function setUp(database: Database) {
  const { db, teacher, ada, bob, assignmentId } = await createClass(database);
  await actions.assign(teacher, { item: "mission:outage", points: 20 });
  await actions.assign(teacher, { item: "lesson:intro" });
  await actions.assign(teacher, { item: "lab:other", due: inMinutes(600) });
  const exam = await examOf(teacher);
  for (const student of [ada, bob]) {
    const { seed } = await startMission(student, mission);
    await save(student, runOf(seed, ["fix"], { isFinished: true }));
    await gradeWith(db);
    const read = { userId: student.viewer.id, lesson: "intro", readAt: new Date() };
    await db.lessonProgress.create({ data: read });
    const paper = await sit(student, exam.examId);
    await answer(student, exam.examId, paper, 2, true);
    await play(student, exam.examId, paper.tasks[0]!, ["fix", "diagnose"], { isFinished: true });
    await replayAll(db);
  }
  wait(90);
  return { db, teacher, ada, bob, assignmentId, exam };
}

async function readRows(teacher: Scope): Promise<string[][]> {
  const { rows } = await getGradebook(teacher);
  return rows.map(({ results, total, maximum }) => [
    ...results.map((each) => `${each?.status} ${each?.score}/${each?.maximum} ${each?.counts}`),
    `${total}/${maximum}`,
  ]);
}

async function readExports(teacher: Scope): Promise<string[]> {
  const book = await getGradebook(teacher);
  return csvFormats.map((format) => csvWriters[format](book, book.rows, "en"));
}

onEachDatabase("a deleted account", (databases) => {
  it("loses its own data, and its results change like a classmate's from then on", async () => {
    const { db, teacher, ada, assignmentId, exam } = await setUp(await databases.fresh());
    const before = await readRows(teacher);
    await deleteAccount(teacher, ada.viewer, {});
    expect(await readRows(teacher)).toEqual(before);
    expect(await db.submission.count({ where: { userId: ada.viewer.id } })).toBe(0);
    expect(await db.missionRun.count({ where: { draw: { memberId: ada.memberId } } })).toBe(0);
    const [row] = (await getGradebook(teacher)).rows;
    expect(row?.results.flatMap((each) => each?.attemptId ?? [])).toEqual([]);
    expect(await listChanges(teacher, { kind: "account-closed" })).toMatchObject([
      { member: ada.viewer.name },
    ]);

    const { examId, taskIds } = exam;
    const changes = [
      () => actions["update-assignment"](teacher, { assignmentId, points: 8, partialCredit: true }),
      () => actions["drop-task"](teacher, { examId, taskId: taskIds[2], dropped: true }),
      () => wait(600),
      () => actions.archive(teacher, { archived: true }),
    ];
    for (const change of changes) {
      await change();
      const [ofAda, ofBob] = await readRows(teacher);
      expect(ofAda).toEqual(ofBob);
      expect(ofAda).not.toEqual(before[0]);
    }
  });

  it("changes no export of an archived class, and keeps its results after a restore", async () => {
    const { teacher, ada } = await setUp(await databases.fresh());
    await actions.archive(teacher, { archived: true });
    const exports = await readExports(teacher);
    await deleteAccount(teacher, ada.viewer, {});
    expect(await readExports(teacher)).toEqual(exports);

    await actions.archive(teacher, { archived: false });
    const [ofAda, ofBob] = await readRows(teacher);
    expect(ofAda).toEqual(ofBob);
  });

  it("adds its results to those of the student's next account", async () => {
    const { db, teacher, ada, bob } = await setUp(await databases.fresh());
    await deleteAccount(teacher, ada.viewer, {});
    const deleted = await readRows(teacher);
    wait(1);
    const viewer = await person(db);
    const entry = await db.classMember.findUniqueOrThrow({ where: { id: ada.memberId } });
    await joinClass(teacher, viewer, { code: entry.inviteCode! });
    for (const student of [{ db, viewer }, bob])
      await attempt(student, "2020-02-02", { "one.a": "" });
    await deleteAccount(teacher, viewer, {});
    const [ofAda, ofBob] = await readRows(teacher);
    expect(ofAda).toEqual(ofBob);
    expect(ofAda).not.toEqual(deleted[0]);

    await actions["undo-match"](teacher, ada);
    expect((await readRows(teacher))[0]).toEqual(deleted[0]);
  });

  it.for([
    { answersOf: "entry", score: 5 },
    { answersOf: "account", score: 10 },
  ])(
    "counts the answers of the $answersOf if both have some, until that is undone",
    async (choice) => {
      const { db, teacher, ada } = await createClass(await databases.fresh());
      const times = ["A", "B"].map((section) => ({ section, opens: "", closes: inMinutes(60) }));
      await db.classMember.update({ where: { id: ada.memberId }, data: { section: "A" } });
      const sets = [
        await problemSetOf(teacher, { title: "Both" }),
        await problemSetOf(teacher, { title: "Both, in two sections", times }),
      ];
      async function solve(student: Scope, { examId }: { examId: string }, count: number) {
        const paper = await sit(student, examId);
        for (let index = 0; index < count; index++)
          await answer(student, examId, paper, index, true);
      }
      for (const set of [...sets, await problemSetOf(teacher, { title: "Old" })])
        await solve(ada, set, 1);
      const leftEmpty = {
        byOld: await problemSetOf(teacher, { title: "Opened by the old" }),
        byNew: await problemSetOf(teacher, { title: "Opened by the new" }),
      };
      await solve(ada, leftEmpty.byOld, 0);
      await solve(ada, leftEmpty.byNew, 1);
      await deleteAccount(teacher, ada.viewer, {});
      const next = { ...teacher, viewer: await person(db) };
      await joinClass(teacher, next.viewer, { code: teacher.code, section: "B" });
      for (const set of [...sets, await problemSetOf(teacher, { title: "New" })])
        await solve(next, set, 2);
      await solve(next, leftEmpty.byOld, 2);
      await solve(next, leftEmpty.byNew, 0);
      wait(1500);

      async function readEntry(memberId: string) {
        const options = {
          where: { memberId },
          omit: { memberId: true },
          orderBy: { id: "asc" },
        } as const;
        const { student, work } = await getStudentRecord(teacher, memberId);
        return {
          times: [student.joinedAt, student.leftAt],
          scores: work.map(({ assignment, result }) => [assignment.id, result.score]),
          sittings: await db.examSitting.findMany(options),
          draws: await db.draw.findMany(options),
        };
      }

      const match = { memberId: (await requireMember(next)).id, entryId: ada.memberId };
      await refused(actions["confirm-students"](teacher, { decisions: [match] }), "match-conflict");
      const { answersOf, score } = choice;
      const before = await Promise.all([match.memberId, ada.memberId].map(readEntry));
      await actions["confirm-students"](teacher, { decisions: [{ ...match, answersOf }] });
      const { work } = await getStudentRecord(next, ada.memberId);
      const scores = work.map(({ assignment, result }) => [assignment.title.en, result.score]);
      expect(Object.fromEntries(scores)).toMatchObject({
        Both: score,
        "Both, in two sections": score,
        Old: 5,
        New: 10,
        "Opened by the old": 10,
        "Opened by the new": 5,
      });
      const replaced = answersOf === "entry" ? "10/10>5/10" : "5/10>10/10";
      expect((await readRecord(next)).findLast((each) => each.startsWith("match"))).toContain(
        replaced,
      );

      const { id } = await actions["undo-match"](teacher, ada);
      expect(await Promise.all([id, ada.memberId].map(readEntry))).toEqual(before);
    },
  );

  it("waits until the work that it has handed in is graded", async () => {
    const { db, teacher, ada, bob } = await createClass(await databases.fresh());
    await actions.assign(teacher, { item: "mission:outage", points: 20 });
    await submit(db, ada.viewer, lab, { files: { "queue.ts": "// The last attempt" } });
    const { seed } = await startMission(bob, mission);
    await save(bob, runOf(seed, ["fix"], { isFinished: true }));
    for (const { viewer } of [ada, bob])
      await refused(deleteAccount(teacher, viewer, {}), "deletion-during-grading");

    await gradeWith(db);
    const graded = await readRows(teacher);
    for (const { viewer } of [ada, bob]) await deleteAccount(teacher, viewer, {});
    expect(await readRows(teacher)).toEqual(graded);
  });

  it("is named beside a re-grade, which cannot reach its score", async () => {
    const { teacher, ada, assignmentId } = await createClass(await databases.fresh());
    await deleteAccount(teacher, ada.viewer, {});
    expect((await getRegrades(teacher, assignmentId)).withoutCode).toMatchObject([
      { id: ada.memberId },
    ]);
  });

  it("can be erased by an admin, at once or afterward", async () => {
    const { db, teacher, ada, bob } = await setUp(await databases.fresh());
    const admin = await person(db, "admin");
    await deleteUser(teacher, admin, ada.viewer.id);
    await refused(erasePerson(db, teacher.viewer, ada.viewer.email), "forbidden");
    await erasePerson(db, admin, bob.viewer.email);
    expect(await readRows(teacher)).toHaveLength(1);

    await erasePerson(db, admin, ada.viewer.email.toUpperCase());
    const tables = [db.keptWork.count(), db.draw.count(), db.scoreChange.count()];
    expect([await readRows(teacher), ...(await Promise.all(tables))]).toEqual([[], 0, 0, 0]);
    expect(await listChanges(teacher, { kind: "account-deleted" })).toMatchObject([
      { member: undefined },
      { member: undefined },
    ]);
  });
});
