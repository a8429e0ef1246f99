/** Exports an exam's scores as CSV, by task or by question. */
import { group } from "d3-array";
import { taskKinds, type TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import type { Locale } from "@/lib/i18n/locales";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import * as messages from "@/lib/i18n/messages/classes";
import { listEntries, pointsOfTasks } from "../model/exam";
import { csvText, personCells, personHeadings, scoreOr } from "./csv";
import { markDisputedIds } from "./disputed-ids";
import type { ExamOverview, ExamRow } from "./exam-overview";
import { compareNames } from "./filter";

type Cell = string | number | undefined;

/** A student's points in some of their tasks. The cell is empty until those are final. */
function sumPoints({ phase, assignment, result }: ExamRow, tasks: readonly TaskResult[]): Cell {
  const isFinal = tasks.every(({ state }) => state === "graded" || state === "unanswered");
  // A problem set counts from its due date, also while it takes late answers.
  const isOver = phase === "ended" || (assignment.kind === "problem-set" && result.counts);
  if (!isOver || !isFinal || tasks.length === 0) return "";
  return scoreOfTasks(tasks);
}

/** Writes each student's score in the gradebook, followed by further columns. */
function writeCsv(
  exam: ExamOverview,
  locale: Locale,
  headings: readonly string[],
  getCells: (row: ExamRow) => Cell[],
): string {
  const t = messages[locale];
  const total = `${t.work.score} (${pointsOfTasks(exam.tasks)})`;
  const header = [...personHeadings(locale), total, t.work.status, ...headings];
  const lines = markDisputedIds(exam.rows, exam.rows, locale)
    .toSorted((a, b) => compareNames(a.student.name, b.student.name))
    .map((row) => [
      ...personCells(row.student),
      scoreOr(row.result, { pending: "", excused: "" }),
      row.result.basis === "override" ? t.work.overridden : t.status[row.result.status],
      ...getCells(row),
    ]);
  return csvText([header, ...lines]);
}

/**
 * The export by task. Each task has two columns: the student's points, and the id of the question
 * or mission that the student got for it.
 */
export function examCsv(exam: ExamOverview, locale: Locale): string {
  const words = getExamWords(locale, exam);
  const headings = exam.tasks.flatMap(({ kind, points, isDropped }, index) => {
    const name = words.task(index + 1);
    const maximum = isDropped ? words.tasks.dropped : points;
    return [`${name} (${maximum})`, `${name} (${words.kinds[kind]})`];
  });
  return writeCsv(exam, locale, headings, (row) =>
    exam.tasks.flatMap((_, index) => {
      const task = row.tasks[index];
      if (!task) return ["", undefined];
      // A dropped task's column still shows the points that the student earned in it.
      const points = sumPoints(row, [{ ...task, isDropped: false }]);
      return [points, task.source];
    }),
  );
}

/**
 * The export by question. It has a column of points for each question or mission. A cell is empty
 * if the student did not get that question or mission.
 */
export function writeCsvByQuestion(exam: ExamOverview, locale: Locale): string {
  const sources = [...new Set(taskKinds.flatMap((kind) => listEntries(exam.tasks, kind)))];
  return writeCsv(exam, locale, sources, (row) => {
    const counted = row.tasks.filter(({ isDropped }) => !isDropped);
    const bySource = group(counted, ({ source }) => source);
    return sources.map((source) => sumPoints(row, bySource.get(source) ?? []));
  });
}
