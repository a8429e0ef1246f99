import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { ExamPaper } from "@/lib/contract/exam";
import type { Database } from "@/lib/db";
import { exportAccount } from "@/lib/progress/export";
import { onEachDatabase } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { loadExamValues } from "../actions/forms/exam";
import { minuteMs } from "../basics/time";
import { listChanges } from "../history/list";
import { listMemberships } from "../members/classes";
import { deleteAccount } from "../members/delete-account";
import type { Scope } from "../model/access";
import { listAssignments } from "../model/assignments";
import type { ExamContent } from "../model/exam-content";
import { getAgenda } from "../reports/agenda";
import { calendarOf } from "../reports/calendar";
import { getExamOverview } from "../reports/exam-overview";
import { listOpenWork } from "../reports/open-work";
import { getStudentRecord } from "../reports/student-record";
import { areAnswersWithheld } from "../secrecy/access";
import { enroll, newClass } from "../testing";
import { answer, choose, examContent, examOf, inMinutes, optionFor, sit } from "../testing/exams";
import { askMission } from "../testing/holds";
import { problemSetOf } from "../testing/problem-sets";
import { getTally } from "../testing/quiz";
import { openExamResults } from "./exam-results";
import { getExamStanding, saveAnswers } from "./sitting";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

type Student = Scope & { memberId: string };

const day = 1440;
const pass = (minutes: number) => void vi.advanceTimersByTime(minutes * minuteMs);
const refused = (request: Promise<unknown>, code: string) =>
  expect(request).rejects.toMatchObject({ code, message: expect.not.stringMatching(/exam/i) });
const resultOf = async (student: Student) =>
  (await getStudentRecord(student, student.memberId)).work[0]?.result;
const lateFor = (lateDays: number, tries = 1) => ({
  problemSet: { tries, lateDays, latePenalty: 20 },
});

function questionOf({ tasks }: ExamPaper, index: number) {
  const task = tasks[index];
  if (task?.kind !== "question") throw new Error(`Task ${index} is not a question.`);
  return task;
}

/** A class with a problem set, which Ada has started. */
async function school(db: Database, changes: object = {}, content = examContent) {
  const teacher = { ...(await newClass(db)), examContent: content };
  const ada = await enroll(teacher);
  const set = await problemSetOf(teacher, changes);
  const paper = await sit(ada, set.examId);
  const send = (work: object) =>
    saveAnswers(ada, set.examId, { sittingId: paper.standing.sittingId!, answers: [], ...work });
  return {
    ...set,
    teacher,
    ada,
    paper,
    send,
    cell: { assignmentId: set.assignmentId, memberId: ada.memberId },
    save(index: number, isRight: boolean, answeredAt?: number) {
      vi.advanceTimersByTime(1);
      return answer(ada, set.examId, paper, index, isRight, answeredAt);
    },
    check(index: number, option: string | boolean) {
      const { id: taskId, question } = questionOf(paper, index);
      const chosen = typeof option === "string" ? option : optionFor(question, option);
      return send({ check: { taskId, option: chosen } });
    },
  };
}

onEachDatabase("problem sets", (databases) => {
  it("gives saved answers their points at the due date, and shows nothing before", async () => {
    const { teacher, ada, examId, paper, save, check } = await school(await databases.fresh());
    const other = await enroll(teacher);
    await save(0, false);
    await save(0, true);
    pass(day + 0.9);
    await save(1, false);

    await refused(check(0, true), "forbidden");
    await refused(openExamResults(ada, examId), "exam-not-closed");
    const pending = { status: "done", settled: true, counts: false, score: 0, earned: 0 };
    expect(await resultOf(ada)).toMatchObject(pending);
    let exported = "";
    for await (const piece of exportAccount(ada.db, ada.viewer)) exported += piece;
    const seen = [paper, await sit(ada, examId), await getExamStanding(ada, examId), exported];
    expect(JSON.stringify(seen)).not.toContain("The secret reason");

    pass(0.2);
    expect(await resultOf(ada)).toMatchObject({ status: "done", counts: true, score: 5 });
    expect(await resultOf(other)).toMatchObject({ status: "overdue", counts: true, score: 0 });
    await refused(save(1, true), "exam-over");
    await refused(sit(other, examId), "exam-missed");
    expect(JSON.stringify(await openExamResults(ada, examId))).toContain("The secret reason");
  });

  it("keeps an answer on time if the due date moves into the past", async () => {
    const { teacher, ada, examId, settings, save } = await school(await databases.fresh());
    await save(0, true);
    const times = [{ opens: "", closes: inMinutes(-60) }];
    await actions["save-exam"](teacher, { ...settings, examId, times });

    expect(await resultOf(ada)).toMatchObject({ status: "done", counts: true, score: 5 });
  });

  it("withholds nothing else while it is open", async () => {
    const db = await databases.fresh();
    const { teacher, ada } = await school(db);

    expect(await askMission(ada, ada.viewer, "setup", "outage")).toBe("open");
    for (const viewer of [ada.viewer, null]) {
      expect(await askMission(ada, viewer, "hints", "outage")).toBe("open");
      expect(await areAnswersWithheld(ada, viewer, [{ id: "remainder" }])).toBe(false);
    }
    await deleteAccount(teacher, ada.viewer, {});
  });

  it("checks all tries but the last, and counts the best", async () => {
    const { ada, paper, save, check } = await school(await databases.fresh(), {
      problemSet: { tries: 2 },
    });
    const [first, second] = paper.tasks.map(({ id }) => id);
    await check(0, false);
    const { problemSet } = await check(0, false);
    expect(problemSet?.questions[first!]).toMatchObject({ isSolved: false, isLocked: false });
    expect(problemSet?.questions[first!]?.checked).toHaveLength(1);
    await refused(check(0, true), "forbidden");
    await save(0, true);

    await check(1, true);
    const standing = await save(1, false);
    expect(standing.problemSet?.questions[second!]?.isSolved).toBe(true);
    expect(standing.answers[second!]).toBe(optionFor(questionOf(paper, 1).question, true));
    expect(await resultOf(ada)).toMatchObject({ counts: false, earned: 0 });
    pass(day + 1);
    expect(await resultOf(ada)).toMatchObject({ counts: true, score: 10 });
  });

  it("spends one try on checks that arrive together, and counts a solved set early", async () => {
    const { ada, examId, paper, check } = await school(await databases.fresh(), {
      problemSet: { tries: 2 },
    });
    const right = optionFor(questionOf(paper, 0).question, true);
    const wrong = ["a", "b", "c"].filter((option) => option !== right);
    const replies = await Promise.allSettled(wrong.map((option) => check(0, option)));
    expect(replies.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    const { problemSet } = await getExamStanding(ada, examId);
    expect(Object.values(problemSet!.questions).flatMap(({ checked }) => checked)).toHaveLength(1);

    const solved = await school(ada.db, { problemSet: { tries: 2 } });
    await solved.check(0, true);
    await solved.check(1, true);
    expect(await resultOf(solved.ada)).toMatchObject({ counts: true, score: 10 });
  });

  it("spends no try on an ambiguous number", async () => {
    const prompt = { en: "How many?", zh: "多少？" };
    const content: ExamContent = {
      ...examContent,
      generate: async () => ({
        question: { given: [], prompt, options: [], number: {} },
        solution: { answer: "1500", number: { tolerance: 0 }, reasons: {} },
      }),
    };
    const { paper, check } = await school(
      await databases.fresh(),
      { problemSet: { tries: 2 } },
      content,
    );

    await refused(check(0, "1,500"), "bad-request");
    const { problemSet } = await check(0, "1.5e3");
    expect(problemSet?.questions[paper.tasks[0]!.id]).toMatchObject({ isSolved: true });
  });

  it("takes another spelling of a number for the same answer", async () => {
    const prompt = { en: "How many?", zh: "多少？" };
    const content: ExamContent = {
      ...examContent,
      generate: async () => ({
        question: { given: [], prompt, options: [], number: {} },
        solution: { answer: "1500", number: { tolerance: 0 }, reasons: {} },
      }),
    };
    const { paper, check, send } = await school(await databases.fresh(), lateFor(2, 3), content);
    const taskId = paper.tasks[0]!.id;

    await check(0, "0.5");
    await check(0, "1/2");
    pass(1);
    await send({ answers: [{ taskId, option: "0.50", answeredAt: Date.now() }] });
    pass(day + 5);
    const { problemSet } = await send({});
    expect(problemSet?.questions[taskId]).toMatchObject({ checked: ["0.5"], isLocked: false });
  });

  it("takes late answers only to open questions, and hides their marks while they can change", async () => {
    const { teacher, ada, examId, cell, save, send } = await school(
      await databases.fresh(),
      lateFor(2),
    );
    await save(0, false);
    await send({ handIn: true });
    pass(day + 5);
    await save(0, true);
    await save(1, true);
    expect(await resultOf(ada)).toMatchObject({ status: "started", counts: true, score: 0 });

    pass(day);
    await save(1, true);
    await send({ handIn: true });
    expect(await resultOf(ada)).toMatchObject({ status: "late", score: 4 });
    await refused(openExamResults(ada, examId), "exam-not-closed");

    await actions.extend(teacher, { ...cell, due: inMinutes(-day + 1) });
    expect(await resultOf(ada)).toMatchObject({ status: "done", score: 5 });
  });

  it("counts late answers that nobody handed in, and then shows the solutions", async () => {
    const { ada, examId, save } = await school(await databases.fresh(), lateFor(2));
    pass(2 * day + 5);
    await save(0, true);
    pass(day);

    expect(await resultOf(ada)).toMatchObject({ status: "late", score: 3 });
    expect((await openExamResults(ada, examId)).tasks[0]?.tries?.penalty).toBe(40);
  });

  it("charges a late check its penalty, and checks no answer that the due date has locked", async () => {
    const { ada, save, check } = await school(await databases.fresh(), lateFor(2, 3));
    await save(0, false);
    await check(1, false);
    pass(day + 5);

    await refused(check(0, true), "forbidden");
    await check(1, true);
    expect(await resultOf(ada)).toMatchObject({ counts: true, score: 4 });
  });

  it("withholds its solutions while an exam asks one of its questions", async () => {
    const tasks = [{ kind: "question", points: 5, pool: ["intro/one"] }];
    const { teacher, ada, examId } = await school(await databases.fresh(), { tasks });
    pass(day + 5);
    await sit(ada, (await examOf(teacher, { tasks })).examId);

    await expect(openExamResults(ada, examId)).rejects.toThrow("while an exam");
    pass(62);
    expect((await openExamResults(ada, examId)).tasks).toHaveLength(1);
  });

  it("takes no backdated answer from a student who has seen the solutions", async () => {
    const { ada, examId, save } = await school(await databases.fresh());
    const givenAt = Date.now() + 1;
    pass(day + 5);
    await openExamResults(ada, examId);

    await refused(save(0, true, givenAt), "exam-over");
  });

  it("offers an answer that was given offline for review, also if late answers are taken", async () => {
    const { teacher, ada, cell, save } = await school(await databases.fresh(), lateFor(2));
    const givenAt = Date.now() + 1;
    pass(day + 5);
    await save(0, true, givenAt);
    pass(2 * day);
    expect(await resultOf(ada)).toMatchObject({ status: "review", score: 4 });

    await actions["accept-late-work"](teacher, cell);
    expect(await resultOf(ada)).toMatchObject({ status: "done", score: 5 });
  });

  it("keeps an answer that was given offline for the instructor to accept", async () => {
    const { teacher, ada, cell, save } = await school(await databases.fresh());
    const givenAt = Date.now() + 1;
    pass(day + 5);
    await save(0, true, givenAt);
    expect(await resultOf(ada)).toMatchObject({ status: "review", score: 0 });

    await actions["accept-late-work"](teacher, cell);
    expect(await resultOf(ada)).toMatchObject({ status: "done", score: 5 });
  });

  it("asks before a new due date that leaves out a student who has seen the answers", async () => {
    const { teacher, ada, examId, settings, save } = await school(await databases.fresh());
    await save(0, true);
    pass(day + 5);
    await openExamResults(ada, examId);
    const times = [{ opens: "", closes: inMinutes(day) }];
    await expect(
      actions["save-exam"](teacher, { ...settings, examId, times, askFirst: true }),
    ).rejects.toThrow("have already seen the solution");
  });

  it("hides the solutions during any extension, and gives none to a student who has seen them", async () => {
    const { teacher, ada, examId, assignmentId, cell, save } = await school(
      await databases.fresh(),
    );
    const bob = await enroll(teacher);
    const extension = { assignmentIds: [assignmentId], mode: "days", days: 1 };
    await actions["extend-many"](teacher, { ...extension, memberIds: [bob.memberId] });
    await save(0, true);
    pass(day + 5);
    await refused(openExamResults(ada, examId), "exam-not-closed");
    await answer(bob, examId, await sit(bob, examId), 0, true);
    pass(day);
    expect(await resultOf(bob)).toMatchObject({ status: "done", score: 5, extended: true });

    await openExamResults(ada, examId);
    const again = actions.extend(teacher, { ...cell, due: inMinutes(day) });
    await refused(again, "extension-after-answers");
    const memberIds = [ada.memberId, bob.memberId];
    const { skipped } = await actions["extend-many"](teacher, { ...extension, days: 5, memberIds });
    expect(skipped.map(({ en }) => en)).toEqual([expect.stringContaining("seen the solution")]);
    expect((await getExamStanding(bob, examId)).phase).toBe("running");
  });

  it("keeps answers that are out open to the class during a later extension", async () => {
    const { teacher, ada, examId, assignmentId, save } = await school(await databases.fresh());
    const bob = await enroll(teacher);
    await sit(bob, examId);
    await save(0, true);
    pass(day + 5);
    await openExamResults(ada, examId);

    await actions.extend(teacher, { assignmentId, memberId: bob.memberId, due: inMinutes(day) });
    await openExamResults(ada, examId);
    await refused(openExamResults(bob, examId), "exam-not-closed");
  });

  it("tallies, repairs and drops a quiz's question, and edits the set as it was entered", async () => {
    const pool = ["intro/one", "intro/some"];
    const tasks = [{ kind: "question", count: 2, points: 5, pool }];
    const { teacher, ada, examId, paper, taskIds } = await school(await databases.fresh(), {
      tasks,
    });
    await choose(ada, examId, paper, questionOf(paper, 0), ["Z"]);
    const [tally] = await getTally(teacher, examId, "intro/one");
    expect(tally?.options[0]).toMatchObject({ text: { en: "Z" }, chosen: 1, verdict: "wrong" });

    const values = await loadExamValues(teacher, examId);
    expect(values.tasks).toEqual(tasks);
    await actions["save-exam"](teacher, { ...values, examId, title: "Week one" });
    const repair = { correction: "ticked-key", options: [tally?.options[0]?.id] };
    await actions["correct-entry"](teacher, { examId, source: "intro/one", ...repair });
    await actions["drop-task"](teacher, { examId, taskId: taskIds[1], dropped: true });
    pass(day + 1);
    expect(await resultOf(ada)).toMatchObject({ score: 5, maximum: 5 });
    const kinds = (await listChanges(teacher)).map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(["create-problem-set", "edit-problem-set"]));
  });

  it("is homework in the next step, the calendar, a new time zone and a copy", async () => {
    const { teacher, ada, examId, save } = await school(await databases.fresh(), lateFor(2, 3));
    const listOpen = async () => listOpenWork(ada, await listMemberships(ada.db, ada.viewer));
    const path = `/classes/${ada.classId}/problem-sets/${examId}`;
    expect(await listOpen()).toMatchObject([{ kind: "problem-set", isDue: true, path }]);
    const calendar = calendarOf(await getAgenda(ada, ada.viewer), "https://school.test", "en");
    expect(calendar).toContain("DTSTART:20270402T010000Z");
    expect(calendar).not.toMatch(/exam/i);
    await save(0, false);
    await save(1, false);
    expect(await listOpen()).toEqual([]);

    await actions.update(teacher, { name: "Fall", timeZone: "UTC", datesKeep: "time-of-day" });
    expect((await resultOf(ada))?.dueAt).toBe(Date.parse("2027-04-02T09:00Z"));
    const { id: classId } = await actions.copy(teacher, { name: "Next", firstDue: "2027-10-01" });
    const [copy] = await listAssignments({ ...teacher, classId });
    expect(copy).toMatchObject({ kind: "problem-set", lateDays: 2, latePenalty: 20, points: 10 });
    const overview = await getExamOverview({ ...teacher, classId }, copy!.item.split(":")[1]!);
    expect(overview).toMatchObject({ tries: 3, solutions: "after-close", isLocked: false });
  });

  it("stores a plan's problem sets with its assignments, or nothing", async () => {
    const { teacher, settings } = await school(await databases.fresh());
    const plan = (problemSets: object[]) =>
      actions["assign-many"](teacher, { assignments: [{ item: "lab:queue" }], problemSets });
    const tasks = [{ kind: "mission", points: 5, pool: ["outage"] }];

    await refused(plan([settings, { ...settings, tasks }]), "exam-tasks-invalid");
    expect(await listAssignments(teacher)).toHaveLength(1);
    await plan([settings]);
    expect(await listAssignments(teacher)).toHaveLength(3);
  });
});
