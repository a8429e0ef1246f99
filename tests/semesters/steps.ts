/** The things that happen in a random semester. Each says which scores it is allowed to change. */
import * as fc from "fast-check";
import { expect, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import { minuteMs, toLocalTime } from "@/lib/classes/basics/time";
import { joinClass } from "@/lib/classes/members/join";
import type { Scope } from "@/lib/classes/model/access";
import { type Assignment, listAssignments } from "@/lib/classes/model/assignments";
import { examItem } from "@/lib/classes/model/item";
import { examIdOf, isExam } from "@/lib/classes/model/kinds";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { categoryGaps } from "@/lib/classes/reports/gaps";
import { linesToReview } from "@/lib/classes/reports/line-review";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { gradeWith } from "@/lib/classes/testing";
import { gradeStages } from "@/lib/classes/testing/course";
import { answer, play as playTask, replayAll, sit } from "@/lib/classes/testing/exams";
import { mission, replayUnfinished, runOf, save } from "@/lib/classes/testing/missions";
import { openExamResults } from "@/lib/classes/work/exam-results";
import { startMission } from "@/lib/classes/work/missions";
import { getExamStanding, saveAnswers } from "@/lib/classes/work/sitting";
import { submit } from "@/lib/progress/submissions";
import { answerQuiz, repairKey } from "./answer-keys";
import { problemSetSteps } from "./problem-set-steps";
import { recordSteps } from "./record-steps";
import { rosterSteps } from "./roster-steps";
import { type Dice, pick, type Step, type Student, type Semester } from "./semester";

export const timeZone = "America/New_York";
export const sections = ["A", "B", "C"];

export const inMinutes = (minutes: number): string =>
  toLocalTime(Date.now() + minutes * minuteMs, timeZone);

const workOf = async (semester: Semester, { memberId }: Student) =>
  (await getStudentRecord(semester.teacher, memberId)).work.map(({ assignment }) => assignment);

/** A step about one of the student's assignments. */
const onAssignment =
  (
    act: (teacher: Scope, cell: object, how: number, assignment: Assignment) => Promise<unknown>,
    onlyUp = false,
  ): Step =>
  async (semester, { what, how }, student) => {
    const assignment = pick(await workOf(semester, student), what);
    if (!assignment) return undefined;
    const cell = { assignmentId: assignment.id, memberId: student.memberId, reason: "Agreed" };
    await act(semester.teacher, cell, how, assignment);
    return { userId: student.viewer.id, items: [assignment.item], onlyUp };
  };

const play =
  (isFinished: boolean): Step =>
  async (_term, { what, how }, student) => {
    const { seed } = await startMission(student, mission);
    // Sometimes the student was offline, and the commands are older than their arrival.
    const playedAt = Date.now() - pick([0, 0, 600], how) * minuteMs;
    await save(student, runOf(seed, [`fix ${what}`], { key: `run-${what}`, isFinished, playedAt }));
    return { userId: student.viewer.id, items: ["mission:outage"], onlyUp: true };
  };

/** A step about the student's exam of several tasks. */
const onExam =
  (
    act: (semester: Semester, dice: Dice, student: Student, cell: object) => Promise<unknown>,
  ): Step =>
  async (semester, dice, student) => {
    const { examId } = semester.exam;
    const assignment = (await workOf(semester, student)).find((each) => examIdOf(each) === examId);
    if (!assignment) return undefined;
    await act(semester, dice, student, { assignmentId: assignment.id, memberId: student.memberId });
    return { userId: student.viewer.id, items: [assignment.item] };
  };

/** A weighted total that lacks a category which a classmate's has must be named in the warning. */
async function expectGapsNamed(teacher: Scope): Promise<void> {
  const book = await getGradebook(teacher);
  const rows = book.rows.filter(({ student }) => !student.leftAt);
  const countedIn = ({ byCategory }: (typeof rows)[number]) =>
    book.categories.filter(
      ({ weight }, index) => weight > 0 && byCategory[index]?.percent !== null,
    );
  const all = new Set(rows.flatMap(countedIn));
  const lacking = rows.filter((row) => countedIn(row).length < all.size);
  expect(new Set(categoryGaps(book).flatMap(({ students }) => students))).toEqual(
    new Set(lacking.map(({ student }) => student)),
  );
}

const examCommands = [
  ["fix", "diagnose"],
  ["fix"],
  ["half", "diagnose"],
  ["misdiagnose"],
  ["crash"],
  ["fix", "quote web   0/3   5m"],
  ["fix", "quote web 0/3 12s"],
];

export const steps = {
  ...problemSetSteps,
  ...recordSteps,
  ...rosterSteps,
  async wait(_term, { how }) {
    vi.advanceTimersByTime(pick([10, 45, 300, 1500], how) * minuteMs);
  },
  async join(semester) {
    if (semester.students.length < 5) semester.students.push(await semester.admit());
  },
  leave: (_term, _dice, student) => actions.leave(student, {}),
  async rejoin({ teacher }, { how }, student) {
    if (how % 2) await actions.reinstate(teacher, student);
    else await joinClass(teacher, student.viewer, { code: teacher.code });
    return { userId: student.viewer.id, onlyUp: true };
  },
  async move({ teacher }, { how }, student) {
    const { name, email } = student.viewer;
    await actions["update-member"](teacher, {
      ...student,
      name,
      email,
      section: pick([...sections, "a"], how),
    });
    return { isMove: true };
  },
  async import({ teacher, students }, { how }) {
    const lines = students.map(
      ({ viewer }, n) => `${viewer.name},${viewer.email},${pick(sections, how >> n)}`,
    );
    const file = Buffer.from(["Name,Email,Section", ...lines].join("\n")).toString("base64");
    await actions["import-roster"](teacher, { file });
    return { isMove: true };
  },
  async merge({ teacher }, { how }, student) {
    const { name } = student.viewer;
    const rosterEntry = await actions.invite(teacher, {
      name,
      section: pick(["", ...sections], how),
      role: "student",
    });
    await joinClass(teacher, student.viewer, { code: rosterEntry.inviteCode ?? "" });
    student.memberId = rosterEntry.id;
    // It also brings back a student who has left.
    return { userId: student.viewer.id, onlyUp: true };
  },
  async submit(_term, { what, how }, { db, viewer, catalog }) {
    const lab = pick([...catalog.labs.values()], what);
    await submit(db, viewer, lab, { files: { "queue.ts": `// ${how}` } });
  },
  finish: play(true),
  abandon: play(false),
  repairKey,
  sitExam: onExam(async (semester, { what, how }, student) => {
    const { examId } = semester.exam;
    const paper = await sit(student, examId);
    await answerQuiz(semester, student, paper, how);
    // Only a generator's prompt is a number.
    const question = paper.tasks.findLastIndex(
      (task) => task.kind === "question" && /^\d+$/.test(task.question.prompt.en),
    );
    if (question >= 0) await answer(student, examId, paper, question, how % 3 > 0);
    const missions = paper.tasks.filter(({ kind }) => kind === "mission");
    const run = { key: `exam-${what}`, isFinished: what % 2 === 0 };
    await playTask(student, examId, pick(missions, what >> 1), pick(examCommands, how), run);
  }),
  /** The student was offline until after their time. */
  sendExamLate: onExam(async ({ exam: { examId, taskIds } }, { what, how }, student) => {
    const { endsAt = 0 } = await getExamStanding(student, examId);
    const run = { key: `late-${what}`, playedAt: endsAt };
    await playTask(student, examId, { id: taskIds[what % 2]! }, pick(examCommands, how), run);
  }),
  handIn: onExam(async ({ exam: { examId } }, _dice, student) => {
    const { sittingId = "" } = await getExamStanding(student, examId);
    await saveAnswers(student, examId, { sittingId, answers: [], handIn: true });
  }),
  async openExamResults({ exam }, _dice, student) {
    await openExamResults(student, exam.examId);
  },
  acceptLateWork: onExam(({ teacher }, _dice, _student, cell) =>
    actions["accept-late-work"](teacher, cell),
  ),
  /** A make-up can replace a zero for a missed exam, but an earned score stays until it starts. */
  async makeUp(semester, { how }, student) {
    const exam = (await workOf(semester, student)).find(
      (each) => examIdOf(each) === semester.exam.examId,
    );
    await actions["make-up"](semester.teacher, {
      assignmentId: exam?.id ?? "",
      memberId: student.memberId,
      opens: pick(["", inMinutes(0), inMinutes(40)], how),
    });
  },
  async dropTask({ teacher, exam: { examId, taskIds } }, { what, how }) {
    const taskId = pick(taskIds, what);
    await actions["drop-task"](teacher, { examId, taskId, dropped: how % 3 > 0 });
    return { items: [examItem(examId)] };
  },
  async acceptAllLateWork({ teacher, exam: { examId } }) {
    const { rows } = await getExamOverview(teacher, examId);
    const late = rows.filter(({ tasks }) => tasks.some(({ state }) => state === "offline"));
    const memberIds = late.map(({ student }) => student.id);
    await actions["accept-all-late-work"](teacher, { examId, memberIds });
    // Work that waits for this decision has no score yet, so no earned score may change.
    return { items: [], acceptsLateWork: true };
  },
  async acceptLine({ teacher, exam: { examId } }, { what }) {
    const line = pick(linesToReview(await getExamOverview(teacher, examId)), what);
    if (!line) return undefined;
    await actions["accept-line"](teacher, { ...line, examId, accepted: !line.isAccepted });
    return { items: [examItem(examId)], onlyUp: !line.isAccepted };
  },
  taskScore: onExam(({ teacher, exam }, { what, how }, _student, cell) => {
    const task = { taskId: pick(exam.taskIds, what), score: pick(["", 0, "2,5", 4], how) };
    return actions["task-score"](teacher, { ...cell, ...task });
  }),
  async newRoomCode({ teacher, exam: { examId } }) {
    await actions["new-room-code"](teacher, { examId });
    // The students of a random semester know no codes.
    await teacher.db.exam.update({ where: { id: examId }, data: { roomSecret: null } });
  },
  /** Moves an exam or changes its length, as its form does. */
  async editExam({ teacher, exam: { examId } }, { what, how }) {
    const exam = await getExamOverview(teacher, examId);
    const times = exam.times.map(({ assignment: { section, opensAt } }) => ({
      section,
      opens: toLocalTime(Number(opensAt) + pick([0, -300, 300], what) * minuteMs, timeZone),
    }));
    const timeLimit = pick([400, 30, 900], how);
    await actions["save-exam"](teacher, { ...exam, examId, times, timeLimit, askFirst: true });
    return { asksFirst: true };
  },
  /** Changes the dates and points of homework or of a single mission, as their forms do. */
  async editTerms({ teacher }, { what, how }) {
    const { id, points } = pick(await listAssignments(teacher), what);
    await actions["update-assignment"](teacher, {
      assignmentId: id,
      due: inMinutes(pick([-600, 60, 3000], how)),
      points: pick([points, 6, 25], how >> 2),
      latePenalty: 10,
      askFirst: true,
    });
    return { asksFirst: true };
  },
  async editExtraTime(semester, { what, how }, student) {
    const exams = (await workOf(semester, student)).filter(isExam);
    const cell = { assignmentId: pick(exams, what)?.id ?? "", memberId: student.memberId };
    const minutes = pick([0, 30, 1440], how);
    await actions["extra-time"](semester.teacher, { ...cell, minutes, askFirst: true });
    return { asksFirst: true };
  },
  /** Weights change the total, and no score. */
  async weigh({ teacher }, { how }) {
    const categories = pick([[30, 70], [100, 0], []], how).map((weight, index) => ({
      name: `Category ${index}`,
      weight,
      kinds: index === 0 ? ["lab", "mission", "problem-set"] : ["exam"],
    }));
    await actions["set-categories"](teacher, { categories });
    await expectGapsNamed(teacher);
    // The checks of exports and of the LMS in these semesters count plain points.
    await actions["set-categories"](teacher, { categories: [] });
  },
  async grade({ teacher }, { how }) {
    await replayUnfinished(teacher);
    await replayAll(teacher.db);
    if (how % 6 === 0)
      await gradeWith(teacher.db, { verdict: "error", stop: { code: "infrastructure" } });
    else await gradeStages(teacher, () => pick([[], ["three"], ["two"]], how >> 3));
    return { onlyUp: true };
  },
  override: onAssignment((teacher, cell, how, { points }) =>
    actions.override(teacher, { ...cell, score: (points * (how % 5)) / 4 }),
  ),
  excuse: onAssignment((teacher, cell) => actions.excuse(teacher, cell)),
  async undo({ teacher }, _dice, { memberId, viewer }) {
    const entry = (await getStudentRecord(teacher, memberId)).adjustments.find(
      (each) => !each.undoneAt,
    );
    if (!entry) return undefined;
    await actions["undo-adjustment"](teacher, { adjustmentId: entry.id });
    const undone = (await listAssignments(teacher)).filter(({ id }) => id === entry.assignmentId);
    return { userId: viewer.id, items: undone.map(({ item }) => item) };
  },
  extend: onAssignment((teacher, cell, how, assignment) =>
    isExam(assignment)
      ? actions["extra-time"](teacher, { ...cell, minutes: pick([0, 30, 240], how) })
      : actions.extend(teacher, { ...cell, due: pick(["", inMinutes(60), inMinutes(2000)], how) }),
  ),
  async extendAll({ teacher }, { how }, { memberId, viewer }) {
    const all = (await listAssignments(teacher)).filter(({ dueAt }) => dueAt !== null);
    const chosen = { assignmentIds: all.map(({ id }) => id), memberIds: [memberId] };
    await actions["extend-many"](teacher, { ...chosen, mode: "days", days: 1 + (how % 3) });
    const items = all.filter((each) => !isExam(each)).map(({ item }) => item);
    return { userId: viewer.id, items, onlyUp: true, extends: true };
  },
  async copy({ teacher }) {
    await actions.copy(teacher, { name: "Next", firstDue: "2027-11-06" });
  },
} satisfies Record<string, Step>;

type Name = keyof typeof steps;
const frequent: Name[] = [
  "rejoin",
  "publish",
  "publish",
  "wait",
  "wait",
  "move",
  "import",
  "submit",
  "submit",
  "finish",
  "sitExam",
  "answerSet",
  "repairKey",
  "repairKey",
  "grade",
  "grade",
];
const die = fc.noBias(fc.nat(1023));

/** The same seed always gives the same steps. */
export function randomSteps(seed: number, count: number): Promise<({ name: Name } & Dice)[]> {
  const name = fc.noBias(fc.constantFrom(...(Object.keys(steps) as Name[]), ...frequent));
  return fc.sample(fc.record({ name, who: die, what: die, how: die }), { seed, numRuns: count });
}
