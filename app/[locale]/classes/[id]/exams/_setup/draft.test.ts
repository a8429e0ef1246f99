import { describe, expect, it } from "vitest";
import {
  type ExamModule,
  expandTasks,
  longestDraw,
  narrowedTo,
  type PoolEntry,
  requestOf,
  tasksWithoutDiagnosis,
} from "./draft";
import { createEntryFilter } from "./entry-search";
import { type AssignedWork, findCoverage, proposeTasks } from "./proposal";
import { proposeByLesson } from "./set-proposal";

const mission = (id: string, minutes = 10, rest: Partial<PoolEntry> = {}): PoolEntry => ({
  kind: "mission",
  id,
  title: id,
  lesson: id,
  lessonTitle: id,
  lessonNames: [],
  minutes,
  hasDiagnosis: true,
  ...rest,
});
const question = (id: string, rest: Partial<PoolEntry> = {}): PoolEntry => ({
  kind: "question",
  id,
  title: id,
  lesson: id,
  lessonTitle: id,
  lessonNames: [],
  minutes: 3,
  ...rest,
});
const moduleOf = (...entries: PoolEntry[]): ExamModule => ({ id: "m", title: "M", entries });
const poolsOf = (...entries: PoolEntry[]) =>
  proposeTasks([moduleOf(...entries)], true, 60).map(({ pool }) => pool.join(" "));

describe("the proposed tasks", () => {
  it("are two missions and two questions, with missions of similar length in one pool", () => {
    const modules = [
      moduleOf(mission("long", 25), mission("short", 5), question("q1")),
      moduleOf(mission("longer", 30), mission("brief", 8), question("q2"), question("q3")),
    ];
    const tasks = proposeTasks(modules, true, 60);
    expect(tasks).toEqual([
      { kind: "mission", points: "40", pool: ["short", "brief"] },
      { kind: "mission", points: "40", pool: ["long", "longer"] },
      { kind: "question", count: "2", points: "10", pool: ["q1", "q2", "q3"] },
    ]);
    expect(longestDraw(tasks, modules)).toBe(8 + 30 + 3 + 3);
  });

  it("leave out a question that its author does not propose", () => {
    const outdated = question("outdated", { proposed: false });
    expect(poolsOf(outdated, question("q1"))).toEqual(["q1"]);
    expect(poolsOf(mission("a"), outdated, question("q1"))).toEqual(["a", "q1"]);
  });

  it("fill up with the other kind, and never have an empty pool", () => {
    const questions = ["q1", "q2", "q3", "q4"].map((id) => question(id));
    const missions = ["a", "b", "c", "d"].map((id) => mission(id));
    expect(poolsOf(mission("a"), ...questions)).toEqual(["a", "q1 q2 q3 q4"]);
    expect(proposeTasks([moduleOf(mission("a"), ...questions)], true, 60)[1]?.count).toBe("3");
    expect(poolsOf(...missions, question("q1"))).toEqual(["a b", "c", "d", "q1"]);
    expect(poolsOf(mission("a"), question("q1"))).toEqual(["a", "q1"]);
    expect(poolsOf()).toEqual([]);
  });

  it("leave out a question whose answer was released", () => {
    expect(poolsOf({ ...question("q1"), isReleased: true }, question("q2"))).toEqual(["q2"]);
  });

  it("prefer missions with a diagnosis, and leave out those that show a reference solution", () => {
    const plain = mission("plain", 10, { hasDiagnosis: false });
    const bug = mission("bug", 10, { fixesSource: true });
    expect(poolsOf(plain, bug, mission("a"))).toEqual(["a"]);
    expect(poolsOf(plain, bug)).toEqual(["plain"]);
  });
});

describe("the tasks that are proposed without missions", () => {
  const quizOf = (lesson: string, size: number, rest: Partial<PoolEntry> = { isInLesson: true }) =>
    Array.from({ length: size }, (_, n) => question(`${lesson}/${n}`, { lesson, ...rest }));
  const propose = (...entries: PoolEntry[]) =>
    proposeTasks([moduleOf(...entries)], false, 60).map(({ count, pool }) => `${count} of ${pool}`);

  it("ask about each lesson, and never from its public quiz", () => {
    const queue = [
      mission("outage"),
      question("order", { lesson: "queue" }),
      ...quizOf("queue", 2),
    ];
    expect(propose(...queue, ...quizOf("admission", 2))).toEqual(["1 of order"]);
  });

  it("do not fall back on a lesson's quiz once its other answers are released", () => {
    const released = question("a/secret", { lesson: "a", examOnly: true, isReleased: true });
    expect(propose(released, ...quizOf("a", 1))).toEqual([]);
  });

  it("fill the time limit, whether the course has one lesson or many", () => {
    expect(propose(...quizOf("a", 100, { examOnly: true }))).toEqual([
      expect.stringMatching(/^20 of a\/0,.*,a\/99$/),
    ]);
    const many = Array.from({ length: 23 }, (_, n) => question(`q${n}`));
    const tasks = proposeTasks([moduleOf(...many)], false, 60);
    expect(tasks.map(({ count }) => count)).toEqual(Array(10).fill("2"));
    expect(tasks.flatMap(({ pool }) => pool)).toEqual(many.map(({ id }) => id));
  });

  it.each([9, 45, 60])("fill %i minutes with questions that are not public", (minutes) => {
    const quiz = quizOf("quiz", 8, { isInLesson: true, minutes: 1 });
    const modules = [moduleOf(...quiz, ...quizOf("a", 2, {}), ...quizOf("b", 30, {}))];
    const tasks = proposeTasks(modules, false, minutes);
    expect(longestDraw(tasks, modules)).toBe(minutes);
    expect(tasks.flatMap(({ pool }) => pool).join()).not.toContain("quiz");
  });

  it("stay within a short time limit, and within the most tasks that an exam can have", () => {
    const modules = [moduleOf(...Array.from({ length: 200 }, (_, n) => question(`q${n}`)))];
    const countIn = (minutes: number) => expandTasks(proposeTasks(modules, false, minutes)).length;
    expect([0, 15, 1440].map(countIn)).toEqual([1, 5, 100]);
  });
});

it("proposes a public quiz for a problem set only on request", () => {
  const entries = [question("generated"), question("public", { isInLesson: true })];
  const lessons = (asksQuizzes: boolean) => proposeByLesson(entries, asksQuizzes).map(([id]) => id);
  expect(lessons(false)).toEqual(["generated"]);
  expect(lessons(true)).toEqual(["generated", "public"]);
});

describe("what an exam covers", () => {
  const onDay = (day: number) => `2027-03-${day}T09:00`;
  const work = (lesson: string, day: number, rest: Partial<AssignedWork> = {}) => ({
    lesson,
    isMission: false,
    section: "",
    doneAt: onDay(day),
    ...rest,
  });
  const exam = (day: number, section = "") => ({ section, opens: onDay(day), closes: "" });
  const unscheduled = { section: "", opens: "", closes: "" };

  it("is the lessons with work that is due, even if their lab or module continues after it", () => {
    const assigned = [work("past", 10), work("begun", 10), work("begun", 20), work("later", 20)];
    const modules = [moduleOf(mission("past"), mission("later")), moduleOf(mission("unassigned"))];
    const { lessons } = findCoverage(assigned, [exam(15)]);
    expect([...lessons]).toEqual(["past", "begun"]);
    expect(narrowedTo(modules, lessons)).toEqual([moduleOf(mission("past"))]);
    expect([...findCoverage(assigned, [unscheduled]).lessons]).toEqual(["past", "begun", "later"]);
  });

  it("compares each section's due dates with its own opening", () => {
    const assigned = [
      work("both", 10, { section: "A" }),
      work("both", 12, { section: "B" }),
      work("other", 10, { section: "C" }),
    ];
    expect([...findCoverage(assigned, [exam(11, "A"), exam(13, "b")]).lessons]).toEqual(["both"]);
    expect([...findCoverage(assigned, [exam(11)]).lessons]).toEqual(["other"]);
  });

  it("needs some of a lesson's work to be due in each section that has any", () => {
    const cover = (...assigned: AssignedWork[]) => [
      ...findCoverage(assigned, [exam(15)], ["A", "B"]).lessons,
    ];
    const earlyA = work("lab", 10, { section: "A" });
    expect(cover(earlyA, work("lab", 12, { section: "B" }), work("lab", 20))).toEqual(["lab"]);
    expect(cover(work("lab", 10), work("lab", 20, { section: "B" }))).toEqual(["lab"]);
    expect(cover(earlyA, work("lab", 20))).toEqual([]);
  });

  it("has missions only after the class has done one, or if it has no assignments", () => {
    const assigned = [work("lab", 10), work("incident", 20, { isMission: true })];
    expect(findCoverage(assigned, [exam(15)]).includesMissions).toBe(false);
    expect(findCoverage(assigned, [exam(25)]).includesMissions).toBe(true);
    expect(findCoverage([], [exam(15)])).toEqual({ lessons: new Set(), includesMissions: true });
  });
});

it.each([
  ["admission WEBHOOK", true],
  ["kubectl get doesn’t", true],
  ["验证型ｗｅｂｈｏｏｋ", true],
  ["准入", true],
  ["policy/reads", true],
  ["webhook scheduler", false],
  ["(.*", false],
])("searches for %s in a question's title, lesson, id and other texts", (query, isFound) => {
  const title = "Why `kubectl get` doesn't fail";
  const entry = question("policy/reads", { title, lessonNames: ["Admission", "准入控制"] });
  expect(createEntryFilter(query, () => "一个验证型 webhook")(entry)).toBe(isFound);
});

it("finds the tasks whose pool has a mission without a diagnosis", () => {
  const plain = mission("plain", 10, { hasDiagnosis: false });
  const tasks = [
    { kind: "mission", points: "40", pool: ["a"] },
    { kind: "mission", points: "40", pool: ["a", "plain"] },
    { kind: "question", points: "10", pool: ["q"] },
  ] as const;
  expect(tasksWithoutDiagnosis(tasks, [moduleOf(mission("a"), plain, question("q"))])).toEqual([2]);
});

it("sends numbers, and leaves out a section without an opening time", () => {
  const monday = { section: "A", opens: "2027-03-08T09:00", closes: "" };
  const times = [monday, { section: "B", opens: "", closes: "" }];
  const draft = { title: "Midterm", timeLimit: "45", needsRoomCode: true, times };
  expect(requestOf(draft, [{ kind: "mission", points: "30", pool: ["a"] }])).toEqual({
    title: "Midterm",
    timeLimit: 45,
    needsRoomCode: true,
    times: [monday],
    tasks: [{ kind: "mission", count: 1, points: 30, pool: ["a"] }],
  });
});
