import { notFound } from "next/navigation";
import { listCourseProblems } from "@/lib/classes/course/problems";
import type { Entry } from "@/lib/classes/model/available-entries";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { findReleasedQuestions } from "@/lib/classes/secrecy/secret-questions";
import { getStudentResults } from "@/lib/classes/work/exam-results";
import type { TaskResult } from "@/lib/contract/exam";
import * as messages from "@/lib/i18n/messages/class-exams";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import shared from "../../../../../_parts/classes.module.css";
import { DataTable } from "../../../../../_parts/data-table";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../../../../_parts/open-page";
import { paginate } from "../../../../../_parts/pager";
import { EntryTable, loadEntryTitles } from "../../../_staff/entry-table";
import { ExamFrame, examPath, type ExamProps } from "../../../_staff/frame";
import { byName, summarizeEntries } from "../../../_staff/summary";
import { DropDialog } from "../../../_staff/task-table";
import { ResultRow } from "./result-row";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].tasks.results);

/** Each student's result in one task, or with `?entry=` in that entry, wherever they drew it. */
export default async function TaskResultsPage(props: PageProps<"id" | "exam" | "task">) {
  const { exam: examId, task: taskId } = await props.params;
  const page = await openClass(props, `/exams/${examId}/tasks/${taskId}`);
  const { t, locale, scope } = page;
  const exam = await hideIfForbidden(getExamOverview(scope, examId));
  const words = getExamWords(locale, exam);
  const task = exam.tasks.find(({ id }) => id === taskId);
  const { entry } = page.query;
  if (!task || (entry && !task.pool.includes(entry))) notFound();

  const isMission = task.kind === "mission";
  const getTitle = await loadEntryTitles(page);
  const isListed = (each: TaskResult) =>
    entry ? each.kind === task.kind && each.source === entry : each.taskId === taskId;
  const started = byName(exam.rows).filter(({ tasks }) => tasks.some(isListed));
  const { rows, pager } = paginate(page, `${examPath({ page, exam })}/tasks/${taskId}`, started);
  const results = await Promise.all(
    rows.map(({ student }) => hideIfForbidden(getStudentResults(scope, examId, student.id))),
  );
  const facts = entry ? [] : [words.points(task.points), task.isDropped && words.tasks.dropped];
  const { trueCause, work, rightAnswer, answer } = words.results;

  return (
    <ExamFrame
      page={page}
      exam={exam}
      subject={entry || words.task(exam.tasks.indexOf(task) + 1)}
      facts={[words.kinds[task.kind], ...facts]}
      buttons={
        !entry && <DropDialog page={page} exam={exam} task={task} look={{ kind: "secondary" }} />
      }
    >
      {entry && (await EntryResult({ page, exam }, { kind: task.kind, source: entry }))}
      <h3>{words.students.title}</h3>
      {rows.length === 0 ? (
        <p className={shared.note}>{words.results.nobody}</p>
      ) : (
        <DataTable
          label={words.students.title}
          head={[
            t.person.name,
            ...(isMission ? [trueCause, work] : [rightAnswer, answer]),
            t.work.score,
            t.actions,
          ]}
        >
          {rows.map(({ student }, index) =>
            results[index]?.tasks
              .filter(isListed)
              .map((own) => (
                <ResultRow
                  key={student.id + own.taskId}
                  page={page}
                  exam={exam}
                  student={student}
                  task={own}
                  title={entry ? "" : getTitle(own.kind, own.source)}
                />
              )),
          )}
        </DataTable>
      )}
      {pager}
    </ExamFrame>
  );
}

/** The entry's row of the exam's results, with its tally and its Repair button. */
async function EntryResult({ page, exam }: ExamProps, { kind, source }: Entry) {
  const entries = summarizeEntries(exam).filter(
    (each) => each.kind === kind && each.source === source,
  );
  const released = await findReleasedQuestions(page.scope, exam.id);
  const problems = await listCourseProblems(page.scope, exam.id);
  return EntryTable({ page, exam, entries, released, problems });
}
