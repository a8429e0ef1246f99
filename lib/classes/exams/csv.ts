import type { TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import type { Locale } from "@/lib/i18n/locales";
import * as exams from "@/lib/i18n/messages/class-exams";
import * as messages from "@/lib/i18n/messages/classes";
import { csvText, personCells, personHeadings, scoreOr } from "../gradebook/csv";
import { compareNames } from "../gradebook/filter";
import type { ExamOverview } from "./overview";
import { pointsOf } from "./pools";

/** Each student's score in the gradebook, and their points and drawn entry in each task. */
export function examCsv(exam: ExamOverview, locale: Locale): string {
  const [t, words] = [messages[locale], exams[locale]];
  const header = [
    ...personHeadings(locale),
    `${t.work.score} (${pointsOf(exam.tasks)})`,
    t.work.status,
    ...exam.tasks.flatMap(({ kind, points, isDropped }, index) =>
      [isDropped ? words.tasks.dropped : points, words.kinds[kind]].map(
        (fact) => `${words.task(index + 1)} (${fact})`,
      ),
    ),
  ];
  const pointsIn = (task: TaskResult) =>
    task.state === "graded" || task.state === "unanswered"
      ? scoreOfTasks([{ ...task, isDropped: false }])
      : "";
  const lines = exam.rows
    .toSorted((a, b) => compareNames(a.student.name, b.student.name))
    .map(({ student, result, phase, tasks }) => [
      ...personCells(student),
      scoreOr(result, { pending: "", excused: "" }),
      result.basis === "override" ? t.work.overridden : t.status[result.status],
      ...exam.tasks.flatMap((_, index) => {
        const task = tasks[index];
        return [task && phase === "ended" ? pointsIn(task) : "", task?.source];
      }),
    ]);
  return csvText([header, ...lines]);
}
