import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { minuteMs } from "../basics/time";
import { getGradebook } from "../scoring/gradebook";
import { enroll, newClass } from "../testing";
import { answer, examOf, inMinutes, sit } from "../testing/exams";
import { openExamResults } from "../work/exam-results";
import { getExamStanding, saveAnswers } from "../work/sitting";
import { actions } from ".";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

onOneDatabase("extra time in an exam of 60 minutes", (databases) => {
  async function setUp() {
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const { examId, assignmentId } = await examOf(teacher, { solutions: "after-close" });
    const cell = { assignmentId, memberId: ada.memberId };
    return {
      teacher,
      ada,
      examId,
      cell,
      give: (minutes: number) => actions["extra-time"](teacher, { ...cell, minutes }),
      async handIn() {
        const { sittingId = "" } = await getExamStanding(ada, examId);
        await saveAnswers(ada, examId, { sittingId, answers: [], handIn: true });
      },
      async minutesLeft() {
        const { phase, endsAt = 0 } = await getExamStanding(ada, examId);
        return phase === "running" ? (endsAt - Date.now()) / minuteMs : 0;
      },
    };
  }

  it.each([
    { handsIn: false, after: 20, left: 55 },
    { handsIn: true, after: 20, left: 55 },
    { handsIn: false, after: 65, left: 15 },
    { handsIn: true, after: 200, left: 15 },
  ])("gives all 15 minutes: %j", async ({ handsIn, after, left }) => {
    const { teacher, ada, examId, give, handIn, minutesLeft } = await setUp();
    const paper = await sit(ada, examId);
    await answer(ada, examId, paper, 2, true);
    if (handsIn) await handIn();
    wait(after);
    await give(15);
    expect(await minutesLeft()).toBe(left);

    wait(left - 1);
    await give(15);
    await answer(ada, examId, paper, 3, true);
    await expect(openExamResults(ada, examId)).rejects.toMatchObject({ code: "exam-not-closed" });
    expect((await getGradebook(teacher)).rows[0]).toMatchObject({ total: 0 });
    wait(2);
    expect(await minutesLeft()).toBe(0);
    expect((await getGradebook(teacher)).rows[0]).toMatchObject({ total: 10 });
  });

  it("gives only the added minutes a second time, and reopens nothing for fewer", async () => {
    const { ada, examId, give, handIn, minutesLeft } = await setUp();
    await sit(ada, examId);
    wait(100);
    await give(15);
    wait(100);
    await give(25);
    expect(await minutesLeft()).toBe(10);
    await handIn();
    await give(20);
    expect(await minutesLeft()).toBe(0);
  });

  it("is refused where it cannot be given, until the student has a make-up", async () => {
    const { teacher, ada, examId, cell, give, minutesLeft } = await setUp();
    const absent = { ...cell, memberId: (await enroll(teacher)).memberId };
    await sit(ada, examId);
    wait(100);
    await openExamResults(ada, examId);
    const refusal = { code: "extra-time-unusable" };
    await expect(give(90)).rejects.toMatchObject(refusal);
    await expect(actions["extra-time"](teacher, { ...absent, minutes: 15 })).rejects.toMatchObject(
      refusal,
    );
    expect(await teacher.db.extension.count()).toBe(0);

    await actions["make-up"](teacher, { ...cell, opens: inMinutes(0) });
    await give(15);
    await sit(ada, examId);
    expect(await minutesLeft()).toBe(75);
  });
});
