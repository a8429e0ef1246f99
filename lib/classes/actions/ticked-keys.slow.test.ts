import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { wait } from "@/tests/helpers/wait";
import { listCourseProblems } from "../course/problems";
import { recordPublished } from "../course/published";
import { listChanges } from "../history/list";
import { createClass } from "../members/classes";
import type { Scope } from "../model/access";
import { getExamOverview } from "../reports/exam-overview";
import { enroll, newClass } from "../testing";
import { choose, examContent, examOf, inMinutes, quiz, sit } from "../testing/exams";
import { findOptionIds, getTally, withQuiz } from "../testing/quiz";
import { openExamResults } from "../work/exam-results";
import { actions } from ".";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: Date.parse("2027-04-01T01:00Z") }));
afterEach(() => void vi.useRealTimers());

const expectRefusal = (request: Promise<unknown>, code: string) =>
  expect(request).rejects.toMatchObject({ code });

onOneDatabase("a key that an instructor ticks", (databases) => {
  /**
   * A closed exam of one question with the options X, Y and Z.
   * @param answers one for each student, such as "XY"
   */
  async function setUp(source: "intro/one" | "intro/some", answers: readonly string[]) {
    const written = structuredClone(quiz.find(({ id }) => id === source)!);
    const course = [written];
    const teacher = {
      ...(await newClass(await databases.fresh())),
      examContent: withQuiz(examContent, course),
    };
    const tasks = [{ kind: "question", points: 1, pool: [source] }];
    const { examId, assignmentId } = await examOf(teacher, { tasks, solutions: "after-close" });
    type Student = Awaited<ReturnType<typeof enroll>>;

    async function takeExam(student: Student, answer: string): Promise<void> {
      const paper = await sit(student, examId);
      const task = paper.tasks.find((each) => each.kind === "question")!;
      if (answer !== "") await choose(student, examId, paper, task, [...answer]);
    }
    const students: Student[] = [];
    for (const answer of answers) {
      students.push(await enroll(teacher));
      await takeExam(students.at(-1)!, answer);
    }
    wait(62);

    return {
      teacher,
      examId,
      students,
      written,
      async takeMakeUp(answer: string): Promise<Student> {
        const student = await enroll(teacher);
        const { memberId } = student;
        await actions["make-up"](teacher, { assignmentId, memberId, opens: inMinutes(0) });
        await takeExam(student, answer);
        wait(62);
        students.push(student);
        return student;
      },
      async repair(correction: string, ticked?: string, more: object = {}): Promise<void> {
        const options =
          ticked === undefined
            ? undefined
            : await findOptionIds(teacher, examId, source, [...ticked]);
        wait(1);
        await actions["correct-entry"](teacher, { examId, source, correction, options, ...more });
      },
      async getScores(): Promise<string> {
        const { rows } = await getExamOverview(teacher, examId);
        const rowOf = ({ memberId }: Student) => rows.find((row) => row.student.id === memberId)!;
        return students.map((student) => rowOf(student).result.score).join("");
      },
      /** The options that a student sees as right, and those that have an explanation. */
      async getShown(student: Student): Promise<{ key: string; explained: string }> {
        const [task] = (await openExamResults(student, examId)).tasks;
        if (task?.kind !== "question") throw new Error("The task is not a question.");
        const { question, solution, isKeyInDoubt } = task;
        const spell = (ids: readonly string[]) => {
          const options = question.options.filter(({ id }) => ids.includes(id));
          return options
            .map(({ text }) => text.en)
            .sort()
            .join("");
        };
        const key = isKeyInDoubt ? "in doubt" : spell(solution.answer.split(","));
        return { key, explained: spell(Object.keys(solution.reasons)) };
      },
      async describeTally(): Promise<string[]> {
        const wordings = await getTally(teacher, examId, source);
        return wordings.map(({ options, unanswered }) => {
          const counts = options.map(
            ({ text, chosen, verdict }) => `${text.en} ${chosen} ${verdict}`,
          );
          return [...counts, `none ${unanswered}`].join(", ");
        });
      },
      listNotices: async () => (await listCourseProblems(teacher)).map(({ text }) => text.en),
    };
  }

  it("counts the choices across shuffled papers, and accepts each ticked option", async () => {
    const exam = await setUp("intro/one", ["X", "Y", "Y", "Y", "Z", "Z", ""]);
    const ada = exam.students[0]!;
    expect(await exam.describeTally()).toEqual(["Y 3 wrong, Z 2 wrong, X 1 right, none 1"]);

    await expectRefusal(exam.repair("ticked-key", "Y", { askFirst: true }), "scores-would-change");
    expect(await exam.getScores()).toBe("1000000");
    await exam.repair("ticked-key", "Y");
    expect(await exam.getScores()).toBe("0111000");
    expect(await exam.getShown(ada)).toEqual({ key: "Y", explained: "Z" });

    await exam.repair("ticked-key", "XY", { askFirst: true, reason: "Both fit" });
    expect(await exam.getScores()).toBe("1111000");
    expect(await exam.describeTally()).toEqual(["Y 3 right, Z 2 wrong, X 1 right, none 1"]);
    const [entry] = await listChanges(ada, { memberId: ada.memberId });
    expect(entry).toMatchObject({
      kind: "new-key",
      reason: "Both fit",
      values: [
        { field: "entry" },
        { field: "oldKey", label: { en: "“Y”" } },
        { field: "key", label: { en: "“X” or “Y”", zh: "“X”或“Y”" } },
      ],
    });
    // Another student has not opened the solutions, which the entry would give away.
    const bob = exam.students[1]!;
    expect(JSON.stringify(await listChanges(bob, { memberId: bob.memberId }))).not.toContain("“Y”");

    await exam.repair("none");
    expect(await exam.getScores()).toBe("1000000");
    expect(await exam.getShown(ada)).toEqual({ key: "X", explained: "XYZ" });
  });

  it("needs exactly the ticked options where a student can choose several", async () => {
    const exam = await setUp("intro/some", ["XY", "YZ", "Y", "XYZ"]);
    await exam.repair("ticked-key", "YZ");
    const late = await exam.takeMakeUp("YZ");
    expect(await exam.getScores()).toBe("01001");
    expect(await exam.getShown(late)).toEqual({ key: "YZ", explained: "Y" });
  });

  it("refuses ticks that are missing, unchanged, or for another question", async () => {
    const exam = await setUp("intro/one", ["X"]);
    await expectRefusal(exam.repair("ticked-key", ""), "key-without-option");
    await expectRefusal(exam.repair("ticked-key", "X"), "key-already-counts");
    await expectRefusal(exam.repair("ticked-key", "Y", { options: ["a"] }), "key-unknown-option");
    exam.written.options = ["W", "X", "Y"];
    await expectRefusal(exam.repair("ticked-key", "W"), "key-without-option");
    expect(await listChanges(exam.teacher)).toMatchObject([{ kind: "create-exam" }]);
  });

  it("outlasts changes of the course, and asks about a new wording", async () => {
    const exam = await setUp("intro/one", ["Y"]);
    await exam.repair("ticked-key", "Y");
    await recordPublished(exam.teacher);
    expect(await exam.listNotices()).toEqual([]);

    exam.written.options = ["X", "Y", "W"];
    await exam.takeMakeUp("Y");
    expect(await exam.getScores()).toBe("11");

    // The author rewords the prompt so that the old key fits it.
    exam.written.prompt = "Which one not?";
    expect(await exam.listNotices()).toEqual([expect.stringMatching(/was edited.*new wording/)]);
    const late = await exam.takeMakeUp("X");
    expect(await exam.getScores()).toBe("111");
    expect((await exam.getShown(exam.students[0]!)).key).toBe("Y");
    expect((await exam.getShown(late)).key).toBe("X");
    expect(await exam.describeTally()).toHaveLength(2);
  });

  /** The score of a new student who gives this answer in the newest exam of a class. */
  async function scoreIn(teacher: Scope, classId: string, answer: string) {
    const { code, exams } = await teacher.db.class.findUniqueOrThrow({
      where: { id: classId },
      include: { exams: { orderBy: { id: "desc" } } },
    });
    const staff = { ...teacher, classId, code };
    const student = await enroll(staff);
    const examId = exams[0]!.id;
    const paper = await sit(student, examId);
    const task = paper.tasks.find((each) => each.kind === "question")!;
    await choose(student, examId, paper, task, [answer]);
    wait(62);
    return (await getExamOverview(staff, examId)).rows.find(
      (row) => row.student.id === student.memberId,
    )!.result.score;
  }

  it("carries the key into the class's copy for a new term", async () => {
    const { teacher, repair } = await setUp("intro/one", ["Y"]);
    await repair("ticked-key", "Y");
    const copy = await actions.copy(teacher, { name: "Next", firstDue: "2027-04-02" });
    wait(24 * 60 - 62);
    expect(await scoreIn(teacher, copy.id, "Y")).toBe(1);
  });

  it("keeps a carried key in a copy that a successor makes", async () => {
    const { teacher, repair } = await setUp("intro/one", ["Y"]);
    await repair("ticked-key", "Y");
    const next = await actions.copy(teacher, { name: "Next", firstDue: "2027-04-02" });
    const { viewer } = await newClass(teacher.db);
    await teacher.db.classMember.updateMany({
      where: { classId: next.id },
      data: { userId: viewer.id },
    });
    const successor = { ...teacher, viewer, classId: next.id };
    const copy = await actions.copy(successor, { name: "Later", firstDue: "2027-04-02" });
    wait(24 * 60 - 62);
    expect(await scoreIn(successor, copy.id, "Y")).toBe(1);
  });

  it("keeps the key of an exam whose tasks are edited", async () => {
    const { teacher, examId, repair } = await setUp("intro/one", []);
    await repair("ticked-key", "Y");
    for (const points of [2, 1])
      await examOf(teacher, { examId, tasks: [{ kind: "question", points, pool: ["intro/one"] }] });
    expect(await scoreIn(teacher, teacher.classId, "Y")).toBe(1);
  });

  it("carries the key, but not the credit, into the instructor's later exams, until the course changes it", async () => {
    const { teacher, repair, written } = await setUp("intro/one", ["Y"]);
    await repair("full-credit", "Y");
    async function scoreInNewExam(staff: Scope, answer: string) {
      await examOf(staff, { tasks: [{ kind: "question", points: 1, pool: ["intro/one"] }] });
      return scoreIn(staff, staff.classId, answer);
    }
    const settings = { name: "Other", timeZone: "Asia/Shanghai" };
    const { id: classId } = await createClass(teacher.db, teacher.viewer, settings);
    expect(await scoreInNewExam({ ...teacher, classId }, "Y")).toBe(1);
    expect(await scoreInNewExam(teacher, "X")).toBe(0);

    const stranger = { ...(await newClass(teacher.db)), examContent: teacher.examContent };
    expect(await scoreInNewExam(stranger, "X")).toBe(1);
    written.key = ["Z"];
    expect(await scoreInNewExam(teacher, "Z")).toBe(1);
  });

  it("carries no key over that was undone where it was made", async () => {
    const { teacher, repair } = await setUp("intro/one", ["Y"]);
    const tasks = [{ kind: "question", points: 1, pool: ["intro/one"] }];
    await repair("ticked-key", "Y");
    await examOf(teacher, { tasks });
    await repair("none");
    await examOf(teacher, { tasks });
    expect(await scoreIn(teacher, teacher.classId, "X")).toBe(1);
  });

  it("drops a key that was carried over once the course has another", async () => {
    const { teacher, repair, written } = await setUp("intro/one", ["Y"]);
    const tasks = [{ kind: "question", points: 1, pool: ["intro/one"] }];
    await repair("ticked-key", "Y");
    await examOf(teacher, { tasks });
    written.key = ["Z"];
    expect(await scoreIn(teacher, teacher.classId, "Z")).toBe(1);
    await examOf(teacher, { tasks });
    expect(await scoreIn(teacher, teacher.classId, "Z")).toBe(1);
  });

  it("never shows an unconfirmed key as right after full credit", async () => {
    const exam = await setUp("intro/one", ["X", "Y"]);
    const getKey = async () => (await exam.getShown(exam.students[1]!)).key;
    await exam.repair("full-credit");
    expect([await exam.getScores(), await getKey()]).toEqual(["11", "in doubt"]);
    exam.written.key = ["Y"];
    expect(await getKey()).toBe("Y");

    await exam.repair("full-credit", "Z");
    expect([await exam.getScores(), await getKey()]).toEqual(["11", "Z"]);
    // A request without ticks keeps the earlier ones.
    await exam.repair("full-credit");
    expect((await exam.getShown(await exam.takeMakeUp("X"))).key).toBe("Z");
    await exam.repair("full-credit", "");
    expect(await getKey()).toBe("Y");
  });
});
