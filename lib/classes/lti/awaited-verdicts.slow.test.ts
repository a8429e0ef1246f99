import { expect, it, vi } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { campus } from "@/tests/helpers/lms/campus";
import { actions } from "../actions";
import { hasAwaitedVerdicts } from "../reports/gaps";
import { getGradebook } from "../scoring/gradebook";
import { attempt, gradeWaiting } from "../testing";
import { sendDueGrades } from "./grades";

onOneDatabase("work that was in time, and is still being verified", (databases) => {
  /** Ada's lab is in the queue, and Bo has submitted nothing. */
  async function setUp() {
    const db = await databases.fresh();
    const { teacher, lms, connect, open } = await campus(db, "canvas");
    for (const id of ["ada", "bo"]) lms.course.members.push({ id, role: "student" });
    await connect();
    const ada = await open("ada");
    await open("bo");
    await actions.assign(teacher, { item: "lab:queue", due: "2020-01-01T00:00" });
    await attempt(ada, "2019-01-01");
    await db.grade.deleteMany();
    await db.submission.updateMany({ data: { status: "queued" } });

    async function readNextRound() {
      vi.advanceTimersByTime(61_000);
      await sendDueGrades(teacher, Date.now());
      return lms.course.columns[0]?.scores;
    }
    return { teacher, readNextRound, grade: () => gradeWaiting(db, () => ({})) };
  }

  it("gets no score in the LMS before its verdict, also in a class that was just archived", async () => {
    const { teacher, readNextRound, grade } = await setUp();
    expect(hasAwaitedVerdicts(await getGradebook(teacher))).toBe(true);
    await actions.archive(teacher, { archived: true });
    expect.soft(await readNextRound()).toEqual({ bo: 0 });
    await grade();
    expect(await readNextRound()).toEqual({ ada: 10, bo: 0 });
    expect(hasAwaitedVerdicts(await getGradebook(teacher))).toBe(false);
  });

  it("holds back the student's weighted total", async () => {
    const { teacher, readNextRound, grade } = await setUp();
    await actions["set-categories"](teacher, {
      categories: [{ name: "Labs", weight: 100, kinds: ["lab"] }],
    });
    expect(await readNextRound()).toEqual({ bo: 0 });
    await grade();
    expect(await readNextRound()).toEqual({ ada: 100, bo: 0 });
  });
});
