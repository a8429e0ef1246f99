import type { ReactNode } from "react";
import { pointsOfTasks, type Task } from "@/lib/classes/model/exam";
import { groupTasks } from "@/lib/contract/exam-pools";
import * as messages from "@/lib/i18n/messages/class-exams";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import shared from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { ActionDialog } from "../../../_parts/forms.client";
import { percentText } from "../../../_parts/messages";
import { examPath, type ExamProps } from "./frame";
import styles from "./staff.module.css";
import { byName, summarizeBy, type TaskSummary } from "./summary";

/** Each pool's average. It omits the titles, because students in the room may see this page. */
export function TaskTable({ page, exam }: ExamProps): ReactNode {
  const { t, locale } = page;
  const words = messages[locale];
  const { asked, graded, average, fullMarks, results, dropped } = words.tasks;
  // A dropped task gets a row of its own, with the button that restores it.
  const pools = groupTasks(exam.tasks).flatMap(splitAtDropped);
  const poolOf = new Map(pools.flatMap((tasks, index) => tasks.map(({ id }) => [id, index])));
  const summarize = summarizeBy(exam.rows, ({ taskId }) => poolOf.get(taskId));
  return (
    <>
      <h3>{words.setup.tasks}</h3>
      <DataTable
        label={words.setup.tasks}
        head={[
          words.tasks.task,
          asked,
          words.setup.pointsEach,
          graded,
          average,
          fullMarks,
          t.actions,
        ]}
      >
        {pools.map((tasks, index) => {
          const task = tasks.at(-1)!;
          const last = exam.tasks.indexOf(task) + 1;
          const name = words.taskRange(last - tasks.length + 1, last);
          return (
            <tr key={task.id}>
              <th scope="row" className={styles.name}>
                {name}
                <small>{words.kinds[task.kind]}</small>
              </th>
              <td>{words.tasks.share(tasks.length, task.pool.length)}</td>
              <td>
                {task.isDropped ? <s>{task.points}</s> : task.points}
                {task.isDropped && <small>{dropped}</small>}
              </td>
              <SummaryCells summary={summarize(index)} />
              <td className={shared.tight}>
                {tasks.length === 1 && (
                  <LinkButton
                    kind="quiet"
                    size="small"
                    href={`${examPath({ page, exam })}/tasks/${task.id}`}
                    aria-label={`${results} · ${name}`}
                  >
                    {results}
                  </LinkButton>
                )}
                <DropDialog
                  page={page}
                  exam={exam}
                  task={task}
                  label={tasks.length > 1 ? words.tasks.dropLast : undefined}
                />
              </td>
            </tr>
          );
        })}
      </DataTable>
    </>
  );
}

function splitAtDropped(tasks: readonly Task[]): Task[][] {
  const parts: Task[][] = [];
  for (const task of tasks) {
    const part = parts.at(-1);
    if (!part || task.isDropped || part[0]?.isDropped) parts.push([task]);
    else part.push(task);
  }
  return parts;
}

/** The cells under the headings Graded, Average and Full marks. */
export function SummaryCells({ summary }: { summary: TaskSummary }): ReactNode {
  return (
    <>
      <td>{`${summary.graded}/${summary.drawn}`}</td>
      <td>{percentText(summary.percent)}</td>
      <td>{summary.fullMarks}</td>
    </>
  );
}

interface DropProps extends ExamProps {
  task: Task;
  label?: string | undefined;
  look?: ButtonLook;
}

/** The button that drops a task or restores it. The last task that counts has none. */
export function DropDialog({ page, exam, task, label, look }: DropProps): ReactNode {
  const words = messages[page.locale];
  const { drop, dropText, restore, restoreText } = words.tasks;
  const { id: taskId, isDropped } = task;
  const pointsLeft = pointsOfTasks(exam.tasks.filter(({ id }) => id !== taskId));
  if (!page.editable || pointsLeft === 0) return null;
  const maximum = isDropped ? pointsLeft + task.points : pointsLeft;
  const overridden = byName(exam.rows).filter(({ result }) => result.basis === "override");
  return (
    <ActionDialog
      {...page.action("drop-task", { examId: exam.id, taskId, dropped: !isDropped })}
      label={label ?? (isDropped ? restore : drop)}
      subject={words.task(exam.tasks.indexOf(task) + 1)}
      description={isDropped ? restoreText : dropText(pointsLeft)}
      look={look}
    >
      {!isDropped && task.pool.length > 1 && <p className={shared.note}>{words.tasks.dropHint}</p>}
      {overridden.length > 0 && (
        <Notice tone="warn">
          <p>{words.tasks.overrides}</p>
          <ul>
            {overridden.map(({ student, result, override = result.score }) => (
              <li key={student.id}>
                {`${student.name} · ${result.score}/${result.maximum} → ${Math.min(override, maximum)}/${maximum}`}
              </li>
            ))}
          </ul>
        </Notice>
      )}
    </ActionDialog>
  );
}
