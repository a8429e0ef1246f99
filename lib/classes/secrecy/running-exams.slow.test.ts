import { expect, it, onTestFinished, vi } from "vitest";
import type { Viewer } from "@/lib/auth/viewer";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { actions } from "../actions";
import { minuteMs } from "../basics/time";
import { enroll, hireAssistant, newClass } from "../testing";
import { examOf, quiz, sit } from "../testing/exams";
import { askMission } from "../testing/holds";
import { openExamResults } from "../work/exam-results";
import { areAnswersWithheld } from "./access";

onEachDatabase("a running exam", (databases) => {
  async function setUp(pool: string[]) {
    const db = await databases.fresh();
    const teacher = await newClass(db);
    const colleague = await newClass(db);
    const ada = await enroll(teacher);
    const visitors = {
      student: ada.viewer,
      guest: null,
      newAccount: await person(db),
      otherClass: (await enroll(colleague)).viewer,
      assistant: (await hireAssistant(teacher)).viewer,
      instructor: teacher.viewer,
    };
    const tasks = [{ kind: "question", points: 5, pool }];
    const { examId } = await examOf(teacher, { tasks, solutions: undefined });

    async function listRefused(isRefused: (viewer: Viewer | null) => Promise<boolean>) {
      const refused: string[] = [];
      for (const [name, viewer] of Object.entries(visitors))
        if (await isRefused(viewer)) refused.push(name);
      return refused;
    }
    return { db, colleague, ada, examId, listRefused };
  }

  const allButStaff = ["student", "guest", "newAccount", "otherClass"];

  it("withholds a quiz's answers from all but the staff, if it asks a quiz's question", async () => {
    const { ada, examId, listRefused } = await setUp(["intro/one"]);
    const withheldFrom = (questions: readonly { id: string }[], now = Date.now()) =>
      listRefused((viewer) => areAnswersWithheld(ada, viewer, questions, { now }));
    expect(await withheldFrom(quiz)).toEqual(allButStaff);

    await sit(ada, examId);
    expect(await withheldFrom(quiz)).toEqual(allButStaff);
    expect(await withheldFrom([{ id: "remainder" }])).toEqual([]);
    expect(await withheldFrom(quiz, Date.now() + 62 * minuteMs)).toEqual([]);
  });

  it("withholds a mission's solution, except where another class has assigned it", async () => {
    const { colleague, ada, examId, listRefused } = await setUp(["remainder"]);
    const withheldFrom = () =>
      listRefused(
        async (viewer) => (await askMission(ada, viewer, "debrief", "outage")) !== "open",
      );
    expect(await withheldFrom()).toEqual(allButStaff);
    await sit(ada, examId);
    expect(await withheldFrom()).toEqual(allButStaff);

    await actions.assign(colleague, { item: "mission:outage", withholdReference: false });
    expect(await withheldFrom()).toEqual(["student", "guest", "newAccount"]);
  });

  it("withholds for as long as a sitting that extra time has resumed after its end", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const teacher = await newClass(await databases.fresh());
    const ada = await enroll(teacher);
    const bo = await enroll(teacher);
    const { examId, assignmentId } = await examOf(teacher, { solutions: "after-close" });
    for (const student of [ada, bo]) await sit(student, examId);
    wait(120);
    await actions["extra-time"](teacher, { assignmentId, memberId: ada.memberId, minutes: 15 });

    expect(await askMission(teacher, null, "hints", "outage")).toBe("exam-running");
    await expect(openExamResults(bo, examId)).rejects.toMatchObject({ code: "exam-not-closed" });
    wait(17);
    expect(await askMission(teacher, null, "hints", "outage")).toBe("open");
    await openExamResults(bo, examId);
  });

  it("keeps its solutions until they are released, if the request names no policy", async () => {
    const { db } = await setUp(["remainder"]);
    expect(await db.exam.findMany()).toMatchObject([{ solutions: "withheld" }]);
  });
});
