import { describe, expect, it } from "vitest";
import { groupEvidence } from "@/lib/contract/evidence";
import { toEvidence } from "@/lib/progress/stage-records";
import { POST as merge } from "@/app/api/progress/merge/route";
import { GET as getLog } from "@/app/api/review/route";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import { collectWork } from "@/lib/progress/client/work-file/collect";
import { composeWorkFile, readWork } from "@/lib/progress/client/work-file/format";
import { mergeWork } from "@/lib/progress/client/work-file/merge";
import { dailyReviewLimits } from "@/lib/progress/daily-review-log";
import { getDailyReviews, mergeDailyReviews } from "@/lib/progress/daily-reviews";
import { person } from "@/lib/progress/testing";
import { onEachDatabase, onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { Device, type Page } from "./devices";

const course = {
  lessons: [{ id: "raft", questions: ["q"], generators: [], missions: ["outage"] }],
  missionLab: "cluster",
};
const question = { id: "raft/q", kind: "question", lesson: "raft", name: "q" } as const;
const answersAt = (...times: number[]) => times.map((at) => ({ at, result: "right" as const }));
const answerOne = ({ review }: Page) => review.record(question, "wrong");
const oneMiss = [{ item: question.id, answers: [{ result: "wrong" }] }];

onEachDatabase("an account's review log", (databases) => {
  async function signedIn() {
    const db = await databases.fresh();
    const viewer = await person(db);
    const send = async (...reviews: object[]) =>
      (await callRoute(db, merge, { viewer, body: { device: "d", reviews } })).status;
    return { db, viewer, send, log: async () => (await getDailyReviews(db, viewer, 0)).reviews };
  }

  it("keeps an answer from a wrong clock once, is private, and is deleted with the account", async () => {
    const { db, viewer, send, log } = await signedIn();
    const record = { item: "raft/q", answers: answersAt(0, dailyReviewLimits.latestTime) };
    expect([await send(record), await send(record)]).toEqual([200, 200]);
    expect(await log()).toEqual([record]);
    expect((await callRoute(db, getLog, { viewer: await person(db) })).body.reviews).toEqual([]);
    expect((await callRoute(db, getLog)).status).toBe(401);
    expect((await callRoute(db, getLog, { viewer, search: "?since=x" })).status).toBe(400);
    await db.user.delete({ where: { id: viewer.id } });
    expect(await log()).toEqual([]);
  });

  it("refuses invalid records, and does not grow beyond its limits", async () => {
    const { db, viewer, send, log } = await signedIn();
    const times = Array.from({ length: dailyReviewLimits.answersPerItem + 1 }, (_, n) => n);
    for (const invalid of [
      { item: "a b", answers: [] },
      { item: "a", answers: answersAt(-1) },
      { item: "a", answers: answersAt(dailyReviewLimits.latestTime + 1) },
      { item: "a", answers: answersAt(...times) },
      { item: "a", answers: [{ at: 1, result: "perfect" }] },
    ])
      expect(await send(invalid)).toBe(400);
    await send({ item: "a", answers: answersAt(...times.slice(1)) });
    await send({ item: "a", answers: answersAt(0, 500) });
    expect(await log()).toEqual([{ item: "a", answers: answersAt(...times.slice(2), 500) }]);

    const others = Array.from({ length: dailyReviewLimits.items - 1 }, (_, n) => ({
      item: `b${n}`,
      answers: answersAt(1),
    }));
    await db.$sql.transaction((tx) => mergeDailyReviews(tx, viewer.id, others, new Date()));
    expect(await send({ item: "one-too-many", answers: answersAt(1) })).toBe(413);
    expect(await send({ item: "a", answers: answersAt(501) })).toBe(200);
    expect(await log()).toHaveLength(dailyReviewLimits.items);
  });
});

describe("a browser", () => {
  const databases = onSqlite();

  it("carries a guest's reviews into an account in a work file, once", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const file = await new Device(db).visit(course, async (page) => {
      await answerOne(page);
      const work = { ...(await collectWork(page.progress)), clusterFiles: [] };
      return new Blob([composeWorkFile(work).text]);
    });
    const laptop = new Device(db, viewer);
    const phone = new Device(db, viewer);
    for (const device of [laptop, laptop]) {
      await device.visit(course, async ({ progress }) =>
        mergeWork(progress, await readWork(file), device.fetch),
      );
    }
    const saved = await phone.visit(course, ({ progress }) => collectWork(progress, phone.fetch));
    expect(saved.reviews).toMatchObject(oneMiss);
  });

  it("sends again what the account has lost with a restored backup", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const laptop = new Device(db, viewer);
    await laptop.visit(course, answerOne);
    await db.$sql.run(sql`DELETE FROM "ReviewAnswer"`);
    await laptop.visit(course, async () => undefined, "all");
    expect((await getDailyReviews(db, viewer, 0)).reviews).toMatchObject(oneMiss);
  });

  async function assign(db: Database, terms: { timeLimit?: number; dueAt: Date }) {
    const { id: classId } = await db.class.create({
      data: { name: "A class", timeZone: "UTC", code: "ABCD2345" },
    });
    const exam = terms.timeLimit
      ? await db.exam.create({ data: { classId, title: "" } })
      : undefined;
    const kind = exam ? "mission-exam" : "mission";
    await db.assignment.create({
      data: { classId, kind, item: "mission:outage", points: 1, examId: exam?.id, ...terms },
    });
  }
  const future = new Date(Date.now() + 86_400_000);

  it.each([
    ["is ordinary homework", { dueAt: future }, "online", true],
    [
      "is past due, but not released",
      { withholdReference: true, dueAt: new Date(5) },
      "online",
      false,
    ],
    ["is in an exam", { timeLimit: 30, dueAt: future }, "online", false],
    ["may be withheld, for all it can find out", { dueAt: future }, "offline", false],
  ] as const)("decides on a solved mission that %s", async (_, terms, network, isOffered) => {
    const db = await databases.fresh();
    await assign(db, terms);
    const device = Object.assign(new Device(db), { network });
    const { left } = await device.visit(course, async ({ progress, review }) => {
      const stages = [{ lab: "cluster", stage: "outage", doneAt: 1 }];
      await progress.take({
        lessons: [],
        quizAnswers: [],
        evidence: groupEvidence(stages.map((each) => [each.lab, [toEvidence(each)]])),
      });
      return review.today();
    });
    expect(left.map(({ id }) => id)).toEqual(isOffered ? ["mission:outage"] : []);
  });
});
