/** Scores that are computed from the reports alone must equal those from complete grade caches. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { actions } from "../actions";
import { csvWriters } from "../reports/csv";
import { attempt, enroll, newClass } from "../testing";
import { forScoresOnly, readGradeCaches, refreshStaleGradeCaches } from "./grade-cache";
import { type Gradebook, getGradebook } from "./gradebook";

/** Finds enough of the reference in any code for a flag. */
const loadCodeMatcher = async () => () =>
  Array.from({ length: 50 }, (_, hash) => {
    return { hash, stages: ["one"], path: "queue.ts", from: 1, to: 1, isInReference: true };
  });

const withoutFlags = ({ rows }: Gradebook) =>
  rows.map(({ results, ...row }) => ({
    ...row,
    results: results.map((each) => ({
      ...each,
      stuck: 0,
      blocker: 0,
      isBlocked: 0,
      mostlyReference: 0,
    })),
  }));

const student = fc.nat(1);
const submission = fc.record({
  day: fc.integer({ min: 1, max: 28 }),
  failing: fc.subarray(["one.a", "one.hidden", "two.a"]),
  labId: fc.constantFrom("queue", "other"),
});
const step = fc.record({
  student,
  submissions: fc.array(submission, { maxLength: 6, size: "max" }),
  event: fc.constantFrom("none", "refresh", "lose", "garble", "forge", "re-grade", "leave"),
});

onEachDatabase("a gradebook of scores only", (databases, provider) => {
  it("has the scores and the exports of the complete one, and leaves the caches right", async () => {
    let shortcuts = 0;
    const walk = fc.property(fc.array(step, { minLength: 5, maxLength: 5 }), async (steps) => {
      const db = await databases.fresh();
      const teacher = { ...(await newClass(db)), loadCodeMatcher };
      const students = [await enroll(teacher), await enroll(teacher)];
      const userIds = students.map(({ viewer }) => viewer.id);
      const terms = { due: "2020-01-14T00:00", latePenalty: 5 };
      await actions.assign(teacher, { ...terms, item: "lab:queue", partialCredit: true });
      await actions.assign(teacher, { ...terms, item: "stage:other:two" });

      for (const { student: index, submissions, event } of steps) {
        const who = students[index]!;
        const where = { userId: who.viewer.id };
        const ids: string[] = [];
        for (const { day, failing, labId } of submissions) {
          const at = new Date(Date.UTC(2020, 0, day)).toISOString();
          const values = Object.fromEntries(failing.map((id) => [id, ""]));
          ids.push(await attempt(who, at, values, { labId }));
        }
        const [first, second] = ids;
        if (event === "refresh") await refreshStaleGradeCaches(teacher);
        if (event === "lose") await db.transcript.deleteMany();
        if (event === "garble")
          await db.transcript.updateMany({ where, data: { stale: false, labs: "", attempts: "" } });
        if (event === "forge" && first)
          await db.grade.update({ where: { submissionId: first }, data: { signature: "forged" } });
        if (event === "re-grade" && first && second) {
          const link = { originalId: first, rerunId: second, copied: true };
          await db.regrade.create({ data: { ...link, classId: teacher.classId } });
        }
        if (event === "leave")
          await db.classMember.updateMany({ where, data: { leftAt: new Date("2020-01-20") } });

        const reader = forScoresOnly(teacher);
        const quick = await getGradebook(reader);
        shortcuts += reader.scoresOnly.size;
        const complete = await getGradebook(teacher);
        expect(withoutFlags(quick)).toEqual(withoutFlags(complete));
        for (const write of [csvWriters.full, csvWriters.canvas, csvWriters.moodle])
          expect(write(quick, quick.rows, "en")).toBe(write(complete, complete.rows, "en"));

        const stored = await readGradeCaches(teacher, userIds, "labs");
        await db.transcript.deleteMany();
        expect(stored).toEqual(await readGradeCaches(teacher, userIds, "labs"));
      }
    });
    await fc.assert(walk, walkRuns(4));
    expect(shortcuts).toBeGreaterThan(3);
  });

  it("reads no code, and leaves a damaged cache to the background", async () => {
    const db = await databases.fresh();
    const teacher = { ...(await newClass(db)), loadCodeMatcher };
    const ada = await enroll(teacher);
    await actions.assign(teacher, { item: "lab:queue" });
    for (const day of [1, 2, 3, 4]) await attempt(ada, `2020-01-0${day}`);
    await db.transcript.updateMany({ data: { stale: false, labs: "", attempts: "" } });
    const readFlag = async () =>
      (await getGradebook(forScoresOnly(teacher))).rows[0]!.results[0]!.mostlyReference;

    expect(await readFlag()).toBe(false);
    await refreshStaleGradeCaches(teacher);
    expect(await readFlag()).toBe(true);
  });

  it("keeps a cache stale if a grade arrives while it is computed", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const bob = await enroll(teacher);
    const userIds = [ada.viewer.id, bob.viewer.id];
    await attempt(ada, "2020-01-01");
    await teacher.db.transcript.deleteMany();
    async function submitMeanwhile() {
      await attempt(bob, "2020-01-02");
      return () => [];
    }

    await readGradeCaches({ ...teacher, loadCodeMatcher: submitMeanwhile }, userIds, "labs");
    const stale = await teacher.db.transcript.findMany({ where: { stale: true } });
    expect(stale).toMatchObject([{ userId: bob.viewer.id }]);
  });

  it("stores no empty caches for a class that has submitted little", async () => {
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    for (let count = 0; count < 11; count++) await enroll(teacher);
    await attempt(ada, "2020-01-01");
    await teacher.db.transcript.deleteMany();
    await actions.assign(teacher, { item: "lab:queue", points: 10 });

    const { rows } = await getGradebook(teacher);
    expect(rows.map(({ total }) => total)).toEqual([10, ...Array<number>(11).fill(0)]);
    expect(await teacher.db.transcript.findMany()).toMatchObject([{ userId: ada.viewer.id }]);
  });

  // SQLite has one writer at a time.
  if (provider !== "postgresql") return;

  it("holds no cache's lock while it waits for another's, so it cannot deadlock", async () => {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const students = [await enroll(teacher), await enroll(teacher), await enroll(teacher)];
    for (const student of students) await attempt(student, "2020-01-01");
    const userIds = students.map(({ viewer }) => viewer.id);

    const { refreshed } = await db.$transaction(async (tx) => {
      await tx.transcript.update({ where: { userId: userIds[1]! }, data: { stale: true } });
      const refreshing = readGradeCaches(teacher, userIds, "labs");
      await expect.poll(() => db.transcript.count({ where: { stale: false } })).toBe(2);
      return { refreshed: refreshing };
    });
    await refreshed;
    expect(await db.transcript.count({ where: { stale: false } })).toBe(3);
  });
});
