/**
 * Plays random semesters. An earned score changes only through a step that says so, and the gradebook,
 * the student's page, the exports and the LMS always agree.
 */
import { sum } from "d3-array";
import Papa from "papaparse";
import { expect, it, vi } from "vitest";
import { actions } from "@/lib/classes/actions";
import { isPastDue } from "@/lib/classes/basics/time";
import { isExam, isMission, labIdOf } from "@/lib/classes/model/kinds";
import { csvFormats, csvWriters } from "@/lib/classes/reports/csv";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { findPart, listScoreColumns } from "@/lib/classes/reports/table-columns";
import { getGradebook, type Gradebook, workOf } from "@/lib/classes/scoring/gradebook";
import { awaitsVerdict, type Result } from "@/lib/classes/scoring/result";
import { examOf, fourTasks } from "@/lib/classes/testing/exams";
import { problemSetOf } from "@/lib/classes/testing/problem-sets";
import { getStanding } from "@/lib/classes/work/missions";
import { getExamStanding } from "@/lib/classes/work/sitting";
import { Problem } from "@/lib/i18n/problem";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { onSqlite } from "../helpers/databases";
import { campus } from "../helpers/lms/campus";
import { expectKeysApplied, quizPool } from "./answer-keys";
import { expectScoresExplained, listRecorded } from "./explanations";
import { inMinutes, randomSteps, sections, steps, timeZone } from "./steps";
import { keyOf, pick, type Reach, type Semester } from "./semester";
import { expectEverythingCounts, expectFairTotals } from "./totals";

const databases = onSqlite();
// Semesters 3 and 4 have both LMSs, both kinds of exam, and a mission with and without a time limit.
const seeds = walkSeeds(Number(process.env.TERMS ?? 2), 3);
const stepsInSemester = 110;

/** Sections differ in dates and points, and some lack an item. The clocks go forward on the second day. */
function planOf(seed: number): object[] {
  return sections.flatMap((section, index) => {
    const n = seed + index;
    const terms = { section, latePenalty: pick([10, 100], n), partialCredit: n % 3 > 0 };
    const missionTerms =
      seed % 4 === 0
        ? { due: inMinutes(900 * (index + 1)) }
        : { opens: inMinutes(pick([0, 600, 2000], n)), timeLimit: 900 };
    return [
      {
        ...terms,
        item: "lab:queue",
        due: inMinutes(pick([700, 1500, 3000], n + 1)),
        points: pick([10, 10, 12], n),
      },
      {
        ...terms,
        item: pick(["lab:other", "lab:other:one,two", "stage:other:one"], n),
        due: inMinutes(pick([2500, 400], n)),
      },
      { ...terms, item: "mission:outage", points: 20, ...missionTerms },
    ];
  });
}

function cellsOf(book: Gradebook) {
  return book.rows.flatMap((row) =>
    workOf(book, row).map(({ assignment, result }) => ({
      key: `${keyOf(row.student)} ${assignment.item}`,
      student: row.student,
      item: assignment.item,
      lab: labIdOf(assignment),
      result,
    })),
  );
}

const shown = (result: Result | undefined): string =>
  result?.counts ? `${result.score}/${result.maximum}` : (result?.basis ?? "none");

const scoresOf = (book: Gradebook): string[] =>
  cellsOf(book).map(({ key, result }) => `${key} ${shown(result)} ${result.earned}`);

const shareOf = (result: Result | undefined): number =>
  result?.counts ? result.score / result.maximum : 0;

/** @param submitted all submissions, including those without a verdict, which are no attempts */
function expectScoresKept(
  before: Gradebook,
  after: Gradebook,
  reach: Reach | void,
  submitted: readonly { userId: string; lab: string }[],
): void {
  const was = cellsOf(before);
  const is = cellsOf(after);
  expect(new Set(is.map(({ key }) => key)).size, "each item counts once").toBe(is.length);
  for (const { key, student, item, result } of was) {
    if (reach?.acceptsLateWork && result.hold === "offline") continue;
    const isEarned =
      result.counts && !result.hold && (result.basis !== "overdue" || result.score > 0);
    const now = is.find((each) => each.key === key)?.result;
    const isReached =
      reach &&
      !reach.isMove &&
      (reach.userId ?? student.userId) === student.userId &&
      (reach.items?.includes(item) ?? true);
    if (item.startsWith("problem-set:")) {
      if (reach?.extends && !now?.counts) continue;
      // Late answers that were not handed in are added when the set closes.
      if (result.basis === "overdue" && now?.status === "late" && now.score >= result.score)
        continue;
    }
    if (reach?.asksFirst) {
      if (!result.counts || (result.basis === "overdue" && !now?.counts)) continue;
      const gain = shareOf(now) - shareOf(result);
      expect(result.basis === "override" ? Math.abs(gain) : -gain, key).toBeLessThan(0.002);
    } else if (!isReached && isEarned) expect(shown(now), key).toBe(shown(result));
    else if (!isReached || reach.onlyUp)
      expect(now?.score ?? 0, key).toBeGreaterThanOrEqual(result.score);
  }
  for (const { key, student, item, lab, result } of is) {
    if (result.basis !== "override" && result.attempts === 0) expect(result.score, key).toBe(0);
    const hasSubmitted =
      !item.startsWith("mission:") &&
      submitted.some((each) => each.userId === student.userId && each.lab === lab);
    const hasStarted = result.attempts > 0 || hasSubmitted;
    if (reach?.isMove && result.basis === "overdue" && !hasStarted) {
      expect(was.find((each) => each.key === key)?.result.basis, `a new zero for ${key}`).toBe(
        "overdue",
      );
    }
  }
}

/** Each file must have a number exactly where a score counts. */
function expectExportsAgree(book: Gradebook): void {
  const scoresIn = {
    short: (cells: string[]) => cells.slice(7, -3),
    full: (cells: string[]) => cells.slice(6).filter((_, index) => index % 4 === 0),
    canvas: (cells: string[]) => cells.slice(5),
    moodle: (cells: string[]) => cells.slice(3),
  };
  for (const format of csvFormats) {
    const { data } = Papa.parse<string[]>(csvWriters[format](book, book.rows, "en"), {
      skipEmptyLines: true,
    });
    const numbers = data.slice(-book.rows.length).map((cells) =>
      scoresIn[format](cells)
        .filter((cell) => /^\d/.test(cell))
        .sort(),
    );
    expect(numbers, format).toEqual(
      book.rows.map(({ results }) =>
        results.flatMap((each) => (each?.counts ? String(each.score) : [])).sort(),
      ),
    );
  }
}

/** The page has one column for the same work and points, and shows each result once. */
function expectColumnsAgree(book: Gradebook): void {
  const columns = listScoreColumns(book.assignments);
  const work = book.assignments.map((each) => `${each.item} ${each.points} ${isExam(each)}`);
  expect(columns).toHaveLength(new Set(work).size);
  for (const row of book.rows) {
    const cells = columns.flatMap((column) => findPart(row, column)?.assignment.id ?? []);
    const own = workOf(book, row).map(({ assignment }) => assignment.id);
    expect(cells.sort(), "a row's cells").toEqual(own.sort());
  }
}

async function expectPagesAgree({ students }: Semester, book: Gradebook): Promise<void> {
  for (const student of students) {
    const row = book.rows.find((each) => each.student.id === student.memberId);
    if (row?.student.leftAt) continue;
    const { work, total, maximum } = await getStudentRecord(student, student.memberId);
    expect({ work, total, maximum }).toEqual({
      work: workOf(book, row),
      total: row?.total,
      maximum: row?.maximum,
    });
    const result = work.find(({ assignment }) => isMission(assignment))?.result;
    if (result && result.basis !== "override" && result.basis !== "excused") {
      expect((await getStanding(student, "outage")).outcome).toBe(
        result.hold ?? (result.doneAt === undefined ? "unfinished" : "passed"),
      );
    }
  }
}

/** An exam's score is the sum over its tasks, and appears only once it has closed. */
async function expectExamAddsUp({ teacher, exam }: Semester): Promise<void> {
  const { now, rows, leftOut } = await getExamOverview(teacher, exam.examId);
  const named = [...rows.map(({ student }) => student), ...leftOut].filter(({ leftAt }) => !leftAt);
  const where = { classId: teacher.classId, role: "student", leftAt: null };
  expect(named, "the exam's page names everybody").toHaveLength(
    await teacher.db.classMember.count({ where }),
  );
  for (const { assignment, makeUp, result, tasks } of rows) {
    // A make-up sets the result's due date at once, but leaves its score until it starts.
    const { dueAt } = makeUp?.hasStarted === false ? assignment : result;
    if (!isPastDue(now, dueAt)) expect(result.earned).toBe(0);
    // Until a make-up closes, the score is that of the earlier sitting.
    if (result.basis !== "work" || !isPastDue(now, dueAt)) continue;
    const counted = tasks.filter(({ isDropped }) => !isDropped);
    expect(result.maximum).toBe(sum(counted, ({ points }) => points));
    expect(result.score).toBeCloseTo(sum(counted, ({ points, share }) => points * share));
    if (!result.hold)
      for (const { state } of counted) expect(["graded", "unanswered"]).toContain(state);
  }
}

it.each(seeds)("keeps every score in semester %i", async (seed) => {
  const { teacher, lms, connect, open } = await campus(
    await databases.fresh(),
    pick(["moodle", "canvas"], seed),
  );
  vi.setSystemTime(Date.parse("2027-03-13T08:00-05:00"));
  lms.sharesNames = true;
  await actions.update(teacher, { name: "Spring", timeZone });
  await actions["assign-many"](teacher, { assignments: planOf(seed) });
  // In every other semester, each student's clock starts when they do. One section takes it later.
  const times = sections.map((section, index) => {
    const opens = index === seed % 3 ? 500 : 0;
    return { section, opens: inMinutes(opens), closes: seed % 2 ? inMinutes(opens + 1200) : "" };
  });
  const exam = await examOf(teacher, { timeLimit: 400, times, tasks: [...fourTasks, quizPool] });
  await problemSetOf(teacher, {
    problemSet: { tries: pick([1, 3], seed), lateDays: pick([2, 0, 1], seed), latePenalty: 25 },
    times: sections.map((section, n) => ({ section, opens: "", closes: inMinutes(600 * (n + 1)) })),
  });
  await connect();
  async function admit() {
    const id = `student-${lms.course.members.length}`;
    lms.course.members.push({ id, role: "student", name: `Ada ${id}`, email: `${id}@example.org` });
    return open(id);
  }
  const students = [await admit(), await admit(), await admit()];
  const semester: Semester = { teacher, exam, admit, launch: open, students };
  await steps.import(semester, { who: 0, what: 0, how: seed });
  // Each student starts with a score that the later steps could lose.
  for (const [what, student] of semester.students.entries())
    await steps.submit(semester, { who: 0, what, how: -1 }, student);
  for (const [what, student] of semester.students.entries()) {
    if ((await getExamStanding(student, exam.examId)).phase === "ready")
      await steps.sitExam(semester, { who: 0, what, how: what }, student);
  }
  for (const [what, student] of semester.students.entries())
    await steps.answerSet(semester, { who: 0, what, how: what + 1 }, student);
  await steps.grade(semester, { who: 0, what: 0, how: pick([1, 17], seed) });

  async function expectLmsAgrees(book: Gradebook): Promise<void> {
    await actions["lms-grades"](teacher, {});
    for (const { student, total, maximum, results } of book.rows) {
      if (results.some(awaitsVerdict)) continue;
      expect(lms.course.totalOf(student.ltiUserId ?? ""), "in the LMS").toEqual({
        total: expect.closeTo(total),
        maximum,
      });
    }
  }

  const seen = new Set((await listRecorded(teacher)).map(({ id }) => id));
  const history: string[] = [];
  expect(cellsOf(await getGradebook(teacher)).some(({ result }) => result.earned > 0)).toBe(true);
  for (const [index, { name, ...dice }] of (await randomSteps(seed, stepsInSemester)).entries()) {
    history.push(`${name}(${dice.who % semester.students.length})`);
    // An LMS accepts a new score only with a later time.
    vi.advanceTimersByTime(2_000);
    // A due date can pass in those seconds, which is not the step's doing.
    const before = await getGradebook(teacher);
    const student = pick(semester.students, dice.who);
    try {
      // A step that is refused must change nothing.
      const reach = await steps[name](semester, dice, student).catch((error: unknown) => {
        if (!(error instanceof Problem)) throw error;
      });
      const book = await getGradebook(teacher);
      const submitted = await teacher.db.submission.findMany({ omit: { files: true } });
      expectScoresKept(before, book, reach, submitted);
      expectFairTotals(name, before, book);
      await expectScoresExplained(teacher, { step: name, student, before, after: book, seen });
      if (name === "publish" || name === "regradeElsewhere" || name === "archive")
        expect(scoresOf(book), "every score, earned or not").toEqual(scoresOf(before));
      expectExportsAgree(book);
      expectColumnsAgree(book);
      if (name === "repairKey" || name === "sitExam") await expectKeysApplied(semester);
      if (index % 5 === 4) {
        await expectPagesAgree(semester, book);
        await expectExamAddsUp(semester);
        await expectLmsAgrees(book);
      }
    } catch (cause) {
      throw new Error(`Semester ${seed} failed after: ${history.join(" ")}`, { cause });
    }
  }
  await expectKeysApplied(semester);

  await actions.archive(teacher, { archived: true });
  const final = await getGradebook(teacher);
  await expectEverythingCounts(teacher, final);
  expectExportsAgree(final);
  await expectPagesAgree(semester, final);
  vi.advanceTimersByTime(2_000);
  await expectLmsAgrees(final);
});
