/** The staff's reports judge a student by the assigned stages. */
import { expect, it } from "vitest";
import type { SourceFiles } from "@/lib/contract/report";
import { claimSubmission } from "@/lib/progress/claim";
import { recordGrade } from "@/lib/progress/record";
import { submit } from "@/lib/progress/submissions";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { dayMs, toLocalTime } from "../basics/time";
import { getGradebook } from "../scoring/gradebook";
import { hasPassedSeparately } from "../scoring/stage-progress";
import { enroll, newClass } from "../testing";
import { courseOf, publish } from "../testing/course";
import {
  queueUnwritten,
  stagedLab,
  stagedReport,
  storeUnwritten,
  write,
} from "../testing/staged-lab";
import { reviewAttempt } from "./attempt-review";
import { chooseAssignment, judgeAttempt } from "./attempt-verdict";
import { getAttempt } from "./attempts";
import { listBlockedStudents, listBlockingTests, listOverdueStudents } from "./help";
import { getLabWork } from "./lab-work";
import { listExaminedStages } from "./oral-check";
import { listChangedLabs } from "./regrades";

const databases = onSqlite();
const inDays = (days: number) => toLocalTime(Date.now() + days * dayMs, "Asia/Shanghai");
const queue = { item: "lab:queue:add,dedup", due: inDays(3) };
const store = { item: "lab:queue:store,index", due: inDays(10) };

async function setUp(...assignments: { item: string; due?: string; latePenalty?: number }[]) {
  const teacher = await newClass(await databases.fresh());
  const { db, gradeKey } = teacher;
  await publish([teacher], courseOf([stagedLab]));
  const student = await enroll(teacher);
  const { ids } = await actions["assign-many"](teacher, { assignments });
  async function handIn(files: SourceFiles, failing: Record<string, string>, daysAgo = 2) {
    const { id } = await submit(db, student.viewer, stagedLab, { files });
    const createdAt = new Date(Date.now() - daysAgo * dayMs);
    await db.submission.update({ where: { id }, data: { createdAt } });
    const job = (await claimSubmission(db, "test/1/a/0", 3_600_000))!;
    await recordGrade(db, gradeKey, job, stagedReport(failing));
    return getAttempt(teacher, id);
  }
  const getResults = async () => (await getGradebook(teacher)).rows[0]!.results;
  const listStuck = async () =>
    listBlockedStudents(await getGradebook(teacher)).filter(({ isStuck }) => isStuck);
  return { teacher, ids, handIn, getResults, listStuck };
}

it("shows the first failure within the assigned stages, beside that stage's file", async () => {
  const { teacher, ids, handIn, listStuck } = await setUp(store);
  const detail = await handIn(write("add(0)", "put()"), { "add.a": "0", "index.a": "0" }, 3);
  await handIn(write("add(0)", "put(1)"), { "add.a": "0", "index.a": "1" });
  expect(await listStuck()).toMatchObject([{ blocker: { test: "index.a" } }]);
  expect(listBlockingTests(await getLabWork(teacher, ids[0]!))).toMatchObject([
    { test: "index.a", now: 1 },
  ]);
  expect(reviewAttempt(detail, detail.work[0]!.assignment, stagedLab)).toMatchObject({
    firstTest: { id: "index.a" },
    paths: ["store.ts"],
    report: { tests: [{ id: "store.a" }, { id: "index.a" }] },
  });
});

it("shows no failure for an attempt that completes its assignment", async () => {
  const { teacher, handIn, getResults, listStuck } = await setUp(queue, store);
  const { attempt, work } = await handIn(write("add()"), storeUnwritten);
  const assignments = work.map(({ assignment }) => assignment);
  expect(chooseAssignment(teacher.catalog, attempt, work, { timeZone: "UTC" }).item).toBe(
    queue.item,
  );
  expect(assignments.map((each) => judgeAttempt(attempt, each).result)).toEqual([
    "complete",
    "unfinished",
  ]);
  expect((await getResults()).map((result) => result?.stageCount)).toEqual([
    { passed: 2, total: 2 },
    { passed: 0, total: 2 },
  ]);
  expect(await listStuck()).toEqual([]);
});

it("judges an attempt by the assignment that it completes, although it fails the next", async () => {
  const { teacher, handIn } = await setUp(queue, store);
  const failing = { "store.a": "0", "index.a": "0" };
  const first = await handIn(write("add()", "put(0)"), failing, 2);
  expect(first.attempt.faulty).toEqual(["store"]);
  expect(
    chooseAssignment(teacher.catalog, first.attempt, first.work, { timeZone: "UTC" }).item,
  ).toBe(queue.item);
  const second = await handIn(write("add()", "put(1)"), failing, 1);
  expect(
    chooseAssignment(teacher.catalog, second.attempt, second.work, { timeZone: "UTC" }).item,
  ).toBe(store.item);
});

it("says when the assigned stages have passed only in different submissions", async () => {
  const { handIn } = await setUp(queue);
  const answers = [];
  for (const failing of ["add.a", "dedup.a", "store.a"]) {
    const { work } = await handIn(write(failing), { [failing]: "0" });
    answers.push(hasPassedSeparately(work[0]!.result));
  }
  expect(answers).toEqual([false, true, false]);
});

it("neither counts nor examines the stages that are not assigned", async () => {
  const { handIn, getResults } = await setUp({ item: "stage:queue:store" });
  const { attempt, work } = await handIn(write("add()"), storeUnwritten);
  expect(await getResults()).toMatchObject([{ stageCount: { passed: 0, total: 1 } }]);
  expect(listExaminedStages(attempt, work)).toEqual([]);
});

it("does not call a student stuck who pauses after a stage", async () => {
  const { handIn, getResults } = await setUp(queue);
  await handIn(write("add()"), { "dedup.a": "twice", ...storeUnwritten });
  expect(await getResults()).toMatchObject([{ stuck: false, stageCount: { passed: 1 } }]);
});

it("lists a student with each assignment that blocks them, the earliest first", async () => {
  const { handIn, listStuck } = await setUp(store, queue);
  await handIn(write("add(0)", "put(0)"), { "add.a": "0", "store.a": "0" });
  expect(await listStuck()).toMatchObject(
    [queue, store].map(({ item }) => ({ assignment: { item } })),
  );
});

it("lists a student as both blocked and overdue", async () => {
  const { teacher, handIn } = await setUp({ ...queue, due: inDays(-1), latePenalty: 100 }, store);
  const idle = await enroll(teacher);
  await handIn(write("add(0)", "put(0)"), { "add.a": "0", "store.a": "0" });
  const book = await getGradebook(teacher);
  expect(listBlockedStudents(book)).toMatchObject([{ blocker: { test: "store.a" } }]);
  expect(listOverdueStudents(book)).toMatchObject([
    { student: { id: idle.memberId }, missing: [{ item: queue.item }] },
    { unfinished: 1 },
  ]);
});

it("offers a re-grade only after a lab with submissions has changed", async () => {
  const { teacher, handIn } = await setUp(queue);
  await handIn(write("add()"), storeUnwritten);
  expect(await listChangedLabs(teacher, teacher.classId)).toEqual([]);
  await publish([teacher], courseOf([{ ...stagedLab, version: "next" }]));
  expect(await listChangedLabs(teacher, teacher.classId)).toEqual([stagedLab.id]);
});

it.each([
  ["is late, and can still earn points", { due: inDays(-1.5), latePenalty: 10 }, 2, true],
  ["is too late to earn points", { due: inDays(-1.5), latePenalty: 50 }, 2, false],
  ["is late, and was last tried long ago", { due: inDays(-18) }, 20, false],
  ["is not open yet", { opens: inDays(1) }, 2, false],
  ["has no due date", { due: "" }, 2, true],
  ["has no due date, and was last tried long ago", { due: "" }, 20, false],
])("decides who is stuck in work that %s", async (_name, terms, daysAgo, stuck) => {
  const { handIn, getResults } = await setUp({ ...store, ...terms });
  await handIn(write(undefined, "put(0)"), { ...queueUnwritten, "store.a": "0" }, daysAgo);
  expect(await getResults()).toMatchObject([{ stuck, blocker: { test: "store.a" } }]);
});

it("lists an overdue part as never submitted until an attempt has code for it", async () => {
  const { teacher, ids, handIn } = await setUp(queue, { ...store, due: inDays(-1) });
  const listOverdue = async () => listOverdueStudents(await getGradebook(teacher));

  await handIn(write("add()"), storeUnwritten, 3);
  expect(await listOverdue()).toMatchObject([{ missing: [{ id: ids[1] }], unfinished: 0 }]);
  await handIn(write("add()", "put(0)"), { "store.a": "0", "index.a": "0" });
  expect(await listOverdue()).toMatchObject([{ missing: [], unfinished: 1 }]);
});
