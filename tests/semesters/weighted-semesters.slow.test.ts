/**
 * Plays random semesters with hand-marked columns and weights. The test keeps its own record of the
 * scores and the weights. The gradebook, the student's page, the exports and the LMS must match it.
 */
import { sum } from "d3-array";
import * as fc from "fast-check";
import Papa from "papaparse";
import { expect, it, vi } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { actions } from "@/lib/classes/actions";
import { toLocalTime } from "@/lib/classes/basics/time";
import { listChanges } from "@/lib/classes/history/list";
import { examItem, problemSetItem } from "@/lib/classes/model/item";
import { examOf } from "@/lib/classes/testing/exams";
import { problemSetOf } from "@/lib/classes/testing/problem-sets";
import { csvFormats, csvWriters } from "@/lib/classes/reports/csv";
import { getGradebook, type Gradebook, workOf } from "@/lib/classes/scoring/gradebook";
import { awaitsVerdict } from "@/lib/classes/scoring/result";
import { getMarkingSheet } from "@/lib/classes/reports/marking-sheet";
import { getStudentRecord } from "@/lib/classes/reports/student-record";
import { hireAssistant } from "@/lib/classes/testing";
import { Problem } from "@/lib/i18n/problem";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { onSqlite } from "../helpers/databases";
import { campus } from "../helpers/lms/campus";
import { expectScoresExplained, listRecorded } from "./explanations";
import { inMinutes, steps, timeZone } from "./steps";
import { pick, type Student, type Semester } from "./semester";
import { expectEverythingCounts, expectFairTotals } from "./totals";

const databases = onSqlite();
const seeds = walkSeeds(Number(process.env.TERMS ?? 3));
const stepsInSemester = 50;

/** The steps of other random semesters that change no hand-marked score. */
const background = [
  "wait",
  "move",
  "import",
  "merge",
  "submit",
  "finish",
  "sitExam",
  "answerSet",
  "dropTask",
  "taskScore",
  "acceptLine",
  "grade",
] as const;
const own = [
  "mark",
  "mark",
  "excuse",
  "undo",
  "undo",
  "edit",
  "weigh",
  "importScores",
  "importScores",
  "undoImport",
  "undoImport",
] as const;

/** An import of scores, which its entries share. */
interface Import {
  readonly changeId: string;
  readonly by: Scope;
}

interface Entry {
  readonly id: string;
  /** An excuse has no score. */
  readonly score?: number;
  /** The score for each criterion, and the first criterion's points. */
  readonly parts?: string;
  readonly by: Scope;
  readonly from?: Import;
}

interface Column {
  readonly id: string;
  readonly item: string;
  readonly name: string;
  /** A column without one is due only when the class is archived. */
  readonly due: string;
  points: number;
  assistantsMayMark: boolean;
  /** By user id: the entries that are not undone, oldest first. */
  readonly entries: Map<string, Entry[]>;
  readonly imports: Import[];
}

/** The weight of each category, and the index of each item's category. */
interface Weights {
  readonly weights: readonly number[];
  readonly categoryOf: ReadonlyMap<string, number>;
}

/** Imports a file with some of the students. It has few different scores, so files often agree. */
async function importScores(
  { teacher, students }: Semester,
  by: Scope,
  column: Column,
  how: number,
) {
  const isAssistant = by !== teacher;
  if (isAssistant && !column.assistantsMayMark) return;
  const loadRows = async () => (await getMarkingSheet(teacher, column.id)).rows;
  const listed = (await loadRows()).flatMap(({ student }) => {
    const index = students.findIndex(({ memberId }) => memberId === student.id);
    if (index < 0 || index === how % 4) return [];
    const scores = [column.points / 2, (how >> (2 + index)) % 2];
    const stack = column.entries.get(student.userId ?? "") ?? [];
    column.entries.set(student.userId ?? "", stack);
    return { student, scores, parts: String([...scores, column.points]), stack, top: stack.at(-1) };
  });
  if (listed.length === 0) return;
  const lines = listed.map(({ student, scores }) =>
    [student.name, student.email, ...scores].join(),
  );
  const file = Buffer.from(["Name,E-mail,Explains,Predicts", ...lines].join("\n"));
  const body = { assignmentId: column.id, file: file.toString("base64") };
  const { digest } = await actions["preview-marks"](by, body);
  const { count } = await actions["import-marks"](by, { ...body, digest });

  // An assistant cannot replace an excuse.
  const allowed = listed.filter(({ top }) => !(isAssistant && top && top.score === undefined));
  const changed = allowed.filter(({ top, parts }) => top?.parts !== parts);
  expect(count, "the number of imported scores").toBe(changed.length);
  if (count === 0) return;
  const [latest] = await listChanges(teacher, { kind: "import-marks" });
  const from = { changeId: latest!.id, by };
  column.imports.push(from);
  const cells = new Map((await loadRows()).map(({ student, cell }) => [student.id, cell]));
  for (const row of changed) {
    const id = cells.get(row.student.id)?.entry?.id ?? "";
    row.stack.push({ id, score: sum(row.scores), parts: row.parts, by, from });
  }
}

/** Undoes any of a column's imports, which removes its entries wherever they are in the stacks. */
async function undoImport({ teacher }: Semester, by: Scope, column: Column, how: number) {
  const entries = [...column.entries.values()].flat();
  const imports = column.imports.filter((each) => entries.some(({ from }) => from === each));
  if (imports.length === 0) return;
  const chosen = pick(imports, how);
  const undo = actions["undo-import"](by, { assignmentId: column.id, changeId: chosen.changeId });
  if (by !== teacher && (chosen.by !== by || !column.assistantsMayMark))
    return expect(undo).rejects.toMatchObject({ code: "forbidden" });
  await undo;
  for (const [userId, stack] of column.entries) {
    column.entries.set(
      userId,
      stack.filter(({ from }) => from !== chosen),
    );
  }
}

const rubricOf = (points: number) => [
  { name: "Explains", points },
  { name: "Predicts", points: 2 },
];

function expectedPercent(book: Gradebook, index: number, { weights, categoryOf }: Weights) {
  const counted = workOf(book, book.rows[index]).filter(({ result }) => result.counts);
  const parts = (weights.length > 0 ? weights : [100]).flatMap((weight, category) => {
    const work = counted.filter(
      ({ assignment }) => weights.length === 0 || categoryOf.get(assignment.item) === category,
    );
    const maximum = sum(work, ({ result }) => result.maximum);
    return maximum ? { weight, share: sum(work, ({ result }) => result.score) / maximum } : [];
  });
  const possible = sum(parts, ({ weight }) => weight);
  return possible ? (100 * sum(parts, ({ weight, share }) => weight * share)) / possible : null;
}

/** The first criterion's score is capped at its points, which can be edited. */
function scoreOf(entry: Entry | undefined, points: number): number {
  const [first = 0, second = 0] = entry?.parts?.split(",").map(Number) ?? [];
  return Math.min(first, points) + second;
}

function expectMarksKept(book: Gradebook, columns: readonly Column[]): void {
  const now = toLocalTime(book.now, timeZone);
  for (const row of book.rows) {
    for (const { id, name, due, points, entries } of columns) {
      const result = workOf(book, row).find(({ assignment }) => assignment.id === id)?.result;
      const entry = entries.get(row.student.userId ?? "")?.at(-1);
      // A student who moves into a section after its column was due is excused without an entry.
      if (!entry && (!result || result.basis === "excused")) continue;
      if (entry && entry.score === undefined) {
        expect(result?.basis, name).toBe("excused");
        continue;
      }
      const score = scoreOf(entry, points);
      const maximum = points + 2;
      const isDue = due !== "" && now > due;
      expect(result, name).toMatchObject({ counts: isDue || score === maximum, score, maximum });
    }
  }
}

function expectExportsAgree(book: Gradebook, column: Column): void {
  const index = book.assignments.findIndex(({ id }) => id === column.id);
  const headings = {
    short: `${column.name} (${column.points + 2})`,
    full: `${column.name} (Score)`,
    canvas: column.name,
    moodle: column.name,
  };
  const numberIn = (cell = "") => (/^\d/.test(cell) ? Number(cell) : null);
  for (const format of csvFormats) {
    const text = csvWriters[format](book, book.rows, "en");
    const { data } = Papa.parse<string[]>(text, { skipEmptyLines: true });
    const cellsOf = (heading: string) =>
      data.slice(-book.rows.length).map((cells) => numberIn(cells[data[0]!.indexOf(heading)]));
    const hasParts = book.categories.length === 0 || format === "short" || format === "full";
    expect(cellsOf(headings[format]), format).toEqual(
      book.rows.map(({ results }) =>
        hasParts && results[index]?.counts ? results[index].score : null,
      ),
    );
    expect(cellsOf("Weighted total"), format).toEqual(
      book.rows.map(({ percent }) => (book.categories.length > 0 ? percent : null)),
    );
  }
}

it.each(seeds)(
  "keeps hand-marked scores and weighted totals right in semester %i",
  async (seed) => {
    const { teacher, lms, connect, open } = await campus(
      await databases.fresh(),
      pick(["moodle", "canvas"], seed),
    );
    vi.setSystemTime(Date.parse("2027-03-13T08:00-05:00"));
    lms.sharesNames = true;
    await actions.update(teacher, { name: "Spring", timeZone });
    await actions["assign-many"](teacher, {
      assignments: [
        { item: "lab:queue", due: inMinutes(700), partialCredit: true, latePenalty: 10 },
        { item: "stage:other:one", section: "A", due: inMinutes(400) },
        { item: "stage:other:one", section: "B", due: inMinutes(2500), points: 7 },
        { item: "mission:outage", points: 20, opens: inMinutes(0), timeLimit: 900 },
      ],
    });
    async function addColumn(name: string, section: string, due: string): Promise<Column> {
      const terms = { name, section, due, points: 8, assistantsMayMark: true };
      const added = await actions["add-column"](teacher, { ...terms, rubric: rubricOf(8) });
      return { ...terms, ...added, entries: new Map(), imports: [] };
    }
    const oral = await addColumn("Oral", "", inMinutes(pick([-60, 30], seed)));
    const talk = await addColumn("Talk", "A", "");
    const exam = await examOf(teacher, { timeLimit: 400 });
    const set = await problemSetOf(teacher, { times: [{ opens: "", closes: inMinutes(300) }] });
    await connect();
    async function admit() {
      const id = `student-${lms.course.members.length}`;
      lms.course.members.push({
        id,
        role: "student",
        name: `Ada ${id}`,
        email: `${id}@example.org`,
      });
      return open(id);
    }
    const students = [await admit(), await admit(), await admit()];
    const semester: Semester = { teacher, exam, launch: open, admit, students };
    const assistant = await hireAssistant(teacher);
    await steps.import(semester, { who: 0, what: 0, how: seed });

    async function weigh(what: number, how: number): Promise<Weights> {
      const weights = pick([[30, 50, 20], [12.5, 87.5], [0, 100], []], what);
      // An index past the last category leaves a kind out, and means "no exception" for an item.
      const at = (shift: number) => (how >> shift) % (weights.length + 1);
      const kinds = { lab: at(0), exam: at(2), manual: at(4), "problem-set": at(1) };
      await actions["set-categories"](teacher, {
        categories: weights.map((weight, index) => ({
          name: `Category ${index}`,
          weight,
          kinds: Object.entries(kinds).flatMap(([kind, place]) => (place === index ? kind : [])),
          items: at(6) === index ? [talk.item] : [],
        })),
      });
      // Such work is in the first category that has a weight.
      const place = (index: number) =>
        index < weights.length ? index : weights.findIndex((weight) => weight > 0);
      const categoryOf = new Map([
        ["lab:queue", place(kinds.lab)],
        ["stage:other:one", place(kinds.lab)],
        ["mission:outage", place(kinds.exam)],
        [examItem(exam.examId), place(kinds.exam)],
        [problemSetItem(set.examId), place(kinds["problem-set"])],
        [oral.item, place(kinds.manual)],
        [talk.item, at(6) < weights.length ? at(6) : place(kinds.manual)],
      ]);
      return { weights, categoryOf };
    }

    /** Checks that a change is refused exactly when it should be, and records it otherwise. */
    async function change(name: string, column: Column, student: Student, how: number) {
      const stack = column.entries.get(student.viewer.id) ?? [];
      column.entries.set(student.viewer.id, stack);
      const top = stack.at(-1);
      const by = name === "excuse" ? teacher : pick([teacher, assistant], how >> 5);
      const isBarred = by === assistant && !column.assistantsMayMark;
      if (name === "undo") {
        if (!top) return;
        const undo = actions["undo-adjustment"](by, { adjustmentId: top.id });
        if (isBarred || (by === assistant && top.by !== by))
          return expect(undo).rejects.toMatchObject({ code: "forbidden" });
        await undo;
        return void stack.pop();
      }
      const { work } = await getStudentRecord(teacher, student.memberId);
      if (!work.some(({ assignment }) => assignment.id === column.id)) return;
      const cell = { assignmentId: column.id, memberId: student.memberId };
      if (name === "excuse")
        return void stack.push({ ...(await actions.excuse(by, { ...cell, reason: "Ill" })), by });
      const scores = [(column.points * (how % 5)) / 4, how % 3];
      const isProtected = by === assistant && top && top.score === undefined;
      const marks = rubricOf(column.points).map((each, index) => ({
        ...each,
        score: scores[index],
      }));
      const mark = actions.mark(by, { ...cell, marks, comment: String(Date.now()) });
      if (isBarred || isProtected) return expect(mark).rejects.toMatchObject({ code: "forbidden" });
      const id = (await mark).cell.entry?.id ?? "";
      stack.push({ id, score: sum(scores), parts: String([...scores, column.points]), by });
    }

    async function expectOthersAgree(book: Gradebook): Promise<void> {
      await actions["lms-grades"](teacher, {});
      const inLms = (label: string, userId: string | null) =>
        lms.course.columns.find((each) => each.label === label)?.scores[userId ?? ""] ?? null;
      const near = (value: number | null) => (value === null ? null : expect.closeTo(value));
      for (const student of semester.students) {
        const row = book.rows.find((each) => each.student.id === student.memberId)!;
        const { percent, byCategory } = await getStudentRecord(student, student.memberId);
        expect({ percent, byCategory }).toEqual({
          percent: row.percent,
          byCategory: row.byCategory,
        });
        const { ltiUserId } = row.student;
        const isWeighted = book.categories.length > 0;
        if (isWeighted && row.results.some(awaitsVerdict)) continue;
        expect(inLms("Weighted total", ltiUserId)).toEqual(near(isWeighted ? percent : null));
        for (const { assignment, result } of workOf(book, row)) {
          if (assignment.kind === "manual") {
            expect(inLms(assignment.title.en, ltiUserId)).toEqual(
              near(result.counts && !isWeighted ? result.score : null),
            );
          }
        }
      }
    }

    let weights = await weigh(0, 0b11_10_01_00);
    for (const student of semester.students) await change("mark", oral, student, seed);
    // Every semester has two imports that a later step can undo.
    for (const how of [seed, seed + 8]) {
      vi.advanceTimersByTime(2_000);
      await importScores(semester, teacher, oral, how);
    }
    const die = fc.noBias(fc.nat(1023));
    const name = fc.noBias(fc.constantFrom(...background, ...own));
    const dice = fc.record({ name, who: die, what: die, how: die });
    const seen = new Set((await listRecorded(teacher)).map(({ id }) => id));
    const history: string[] = [];
    for (const [index, step] of (
      await fc.sample(dice, { seed, numRuns: stepsInSemester })
    ).entries()) {
      const { who, what, how } = step;
      const student = pick(semester.students, who);
      const column = pick([oral, talk], what);
      history.push(`${step.name}(${who % semester.students.length})`);
      // An LMS accepts a new score only with a later time.
      vi.advanceTimersByTime(2_000);
      const before = await getGradebook(teacher);
      try {
        const shared = background.find((each) => each === step.name);
        if (shared) {
          await steps[shared](semester, step, student).catch((error: unknown) => {
            if (!(error instanceof Problem)) throw error;
          });
        } else if (step.name === "weigh") {
          weights = await weigh(what, how);
        } else if (step.name === "importScores") {
          await importScores(semester, pick([teacher, assistant], who), column, how);
        } else if (step.name === "undoImport") {
          await undoImport(semester, pick([teacher, teacher, assistant], who), column, how);
        } else if (step.name === "edit") {
          const edit = { points: pick([4, 8, 12], how), assistantsMayMark: who % 3 > 0 };
          const request = {
            ...column,
            ...edit,
            assignmentId: column.id,
            rubric: rubricOf(edit.points),
          };
          const shares = (points: number) =>
            [...column.entries.values()].map(
              (stack) => scoreOf(stack.at(-1), points) / (points + 2),
            );
          const asking = actions["update-column"](teacher, { ...request, askFirst: true });
          if (String(shares(edit.points)) !== String(shares(column.points))) {
            await expect(asking).rejects.toMatchObject({ code: "scores-would-change" });
            await actions["update-column"](teacher, request);
          } else await asking;
          Object.assign(column, edit);
        } else {
          await change(step.name, column, student, how);
        }

        const book = await getGradebook(teacher);
        await expectScoresExplained(teacher, {
          step: step.name,
          student,
          before,
          after: book,
          seen,
        });
        expectMarksKept(book, [oral, talk]);
        expectFairTotals(step.name, before, book);
        for (const [n, { percent }] of book.rows.entries()) {
          const expected = expectedPercent(book, n, weights);
          if (expected === null || percent === null) expect(percent).toBe(expected);
          // The gradebook rounds to hundredths.
          else expect(Math.abs(percent - expected)).toBeLessThan(0.0051);
        }
        expectExportsAgree(book, oral);
        if (index % 5 === 4) await expectOthersAgree(book);
      } catch (cause) {
        throw new Error(`Semester ${seed} failed after: ${history.join(" ")}`, { cause });
      }
    }

    await actions.archive(teacher, { archived: true });
    await expectEverythingCounts(teacher, await getGradebook(teacher));
  },
);
