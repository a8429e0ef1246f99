import { notFound } from "next/navigation";
import { listTaskSources } from "@/lib/classes/exams/exams";
import { getExamOverview } from "@/lib/classes/exams/overview";
import { getExamResults } from "@/lib/classes/exams/results";
import * as messages from "@/lib/i18n/messages/class-exams";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import shared from "../../../../../_parts/classes.module.css";
import { DataTable } from "../../../../../_parts/data-table";
import { allowed, openClass, type PageProps, titled } from "../../../../../_parts/open-page";
import { paginate } from "../../../../../_parts/pager";
import { ExamFrame, examPath } from "../../../_staff/frame";
import { byName, summarizeTask } from "../../../_staff/summary";
import { DropDialog, SummaryCells } from "../../../_staff/task-table";
import { CorrectionDialog } from "./correction-dialog";
import { ResultRow } from "./result-row";

export const generateMetadata = titled((_t, locale) => messages[locale].tasks.results);

/** One task's results, for each entry of its pool and for each student. */
export default async function TaskResultsPage(props: PageProps<"id" | "exam" | "task">) {
  const { exam: examId, task: taskId } = await props.params;
  const page = await openClass(props, `/exams/${examId}/tasks/${taskId}`);
  const { t, locale, scope } = page;
  const words = messages[locale];
  const exam = await allowed(getExamOverview(scope, examId));
  const task = exam.tasks.find(({ id }) => id === taskId);
  if (!task) notFound();

  const isMission = task.kind === "mission";
  const { missions, generators } = await listTaskSources(scope);
  const titleOf = (source: string): string => {
    const found = isMission
      ? missions.find(({ id }) => id === `mission:${source}`)
      : generators.find(({ id }) => id === source);
    return found?.title[locale] ?? source;
  };
  const started = byName(exam.rows).filter(({ tasks }) => tasks.length > 0);
  const { rows, pager } = paginate(page, `${examPath({ page, exam })}/tasks/${taskId}`, started);
  const results = await Promise.all(
    rows.map(({ student }) => allowed(getExamResults(scope, examId, student.id))),
  );
  const { pool, graded, average, fullMarks, dropped } = words.tasks;
  const { trueCause, work, rightAnswer, answer } = words.results;
  return (
    <ExamFrame
      page={page}
      exam={exam}
      subject={words.task(exam.tasks.indexOf(task) + 1)}
      facts={[words.kinds[task.kind], words.points(task.points), task.isDropped && dropped]}
      buttons={<DropDialog page={page} exam={exam} task={task} look={{ kind: "secondary" }} />}
    >
      <h3>{pool}</h3>
      <DataTable
        label={pool}
        head={[words.kinds[task.kind], graded, average, fullMarks, page.editable && t.actions]}
      >
        {task.pool.map((source) => (
          <tr key={source}>
            <th scope="row">
              {inlineMarkup(titleOf(source))}
              {!isMission && <small translate="no">{source}</small>}
              <small>{words.correction.applied[task.corrections.get(source) ?? "none"]}</small>
            </th>
            <SummaryCells summary={summarizeTask(exam.rows, taskId, source)} />
            {page.editable && (
              <td className={shared.tight}>
                <CorrectionDialog page={page} exam={exam} task={task} source={source} />
              </td>
            )}
          </tr>
        ))}
      </DataTable>
      {task.pool.length > 1 && <p className={shared.note}>{words.results.poolNote}</p>}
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
          {rows.map(({ student }, index) => {
            const own = results[index]?.tasks.find((each) => each.taskId === taskId);
            return (
              own && (
                <ResultRow
                  key={student.id}
                  page={page}
                  exam={exam}
                  student={student}
                  task={own}
                  title={titleOf(own.source)}
                />
              )
            );
          })}
        </DataTable>
      )}
      {pager}
    </ExamFrame>
  );
}
