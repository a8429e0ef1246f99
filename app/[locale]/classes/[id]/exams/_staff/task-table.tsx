import type { ReactNode } from "react";
import { findIncompletePools } from "@/lib/classes/course/incomplete-pools";
import { pointsOfTasks, type Task } from "@/lib/classes/model/exam";
import { shortenPrompt } from "@/lib/classes/model/question-names";
import { groupTasks } from "@/lib/contract/exam-pools";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import shared from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { ActionDialog } from "../../../_parts/forms.client";
import { percentText } from "../../../_parts/messages";
import { loadEntryTitles } from "./entry-table";
import { examPath, type ExamProps } from "./frame";
import styles from "./staff.module.css";
import { byName, summarizeBy } from "./summary";

/**
 * The average of each task that has a pool to itself. An exam omits the titles, because students in the
 * room may see this page.
 */
export async function TaskTable({ page, exam }: ExamProps): Promise<ReactNode> {
  const { t, locale, scope } = page;
  const words = getExamWords(locale, exam);
  const { asked, graded, average, fullMarks, results, dropped } = words.tasks;
  const incomplete = (await findIncompletePools(scope, scope.classId)).get(exam.id);
  const needsDrop = incomplete?.cannotStart === true;
  const pools = groupTasks(exam.tasks);
  const listed = pools.flatMap((pool) => selectListedTasks(pool, needsDrop));
  if (listed.length === 0) return null;

  const getTitle = exam.kind === "problem-set" ? await loadEntryTitles(page) : undefined;
  const describe = ({ kind, pool }: Task): string =>
    getTitle && pool.length === 1 ? shortenPrompt(getTitle(kind, pool[0]!)) : words.kinds[kind];
  const numberOf = (task: Task): number => exam.tasks.indexOf(task) + 1;
  const shuffled = pools
    .filter((pool) => pool.length > 1)
    .map((pool) => words.taskRange(numberOf(pool[0]), numberOf(pool.at(-1)!)));
  const summarize = summarizeBy(exam.rows, ({ taskId }) => taskId);

  return (
    <>
      <h3>{words.setup.tasks}</h3>
      <DataTable
        label={words.setup.tasks}
        head={[
          words.tasks.task,
          asked,
          t.assignments.points,
          graded,
          average,
          fullMarks,
          t.actions,
        ]}
      >
        {listed.map((task) => {
          const name = words.task(numberOf(task));
          const summary = summarize(task.id);
          return (
            <tr key={task.id}>
              <th scope="row" className={styles.name}>
                {name}
                <small>{describe(task)}</small>
              </th>
              <td>{words.tasks.share(task.pool.length)}</td>
              <td>
                {task.isDropped ? <s>{task.points}</s> : task.points}
                {task.isDropped && <small>{dropped}</small>}
              </td>
              <td>{`${summary.graded}/${summary.drawn}`}</td>
              <td>{percentText(summary.percent)}</td>
              <td>{summary.fullMarks}</td>
              <td className={shared.tight}>
                <LinkButton
                  kind="quiet"
                  size="small"
                  href={`${examPath({ page, exam })}/tasks/${task.id}`}
                  aria-label={`${results} · ${name}`}
                >
                  {results}
                </LinkButton>
                <DropDialog page={page} exam={exam} task={task} />
              </td>
            </tr>
          );
        })}
      </DataTable>
      {shuffled.length > 0 && (
        <p className={shared.note}>{words.tasks.pooled(shuffled.join(" · "))}</p>
      )}
    </>
  );
}

/**
 * Tasks that share a pool have another question for each student, so their numbers mean nothing. Such
 * a task is listed only to restore it, or to drop it when the course has too few questions left.
 */
function selectListedTasks(pool: readonly Task[], needsDrop: boolean): readonly Task[] {
  if (pool.length === 1) return pool;
  const last = pool.findLast(({ isDropped }) => !isDropped);
  return pool.filter((task) => task.isDropped || (needsDrop && task === last));
}

interface DropProps extends ExamProps {
  task: Task;
  look?: ButtonLook;
}

/** The button that drops a task or restores it. The last task that counts has none. */
export function DropDialog({ page, exam, task, look }: DropProps): ReactNode {
  const words = getExamWords(page.locale, exam);
  const { drop, dropText, restore, restoreText } = words.tasks;
  const { id: taskId, isDropped } = task;
  const pointsLeft = pointsOfTasks(exam.tasks.filter(({ id }) => id !== taskId));
  if (!page.editable || pointsLeft === 0) return null;
  const maximum = isDropped ? pointsLeft + task.points : pointsLeft;
  const overridden = byName(exam.rows).filter(({ result }) => result.basis === "override");
  return (
    <ActionDialog
      {...page.action("drop-task", { examId: exam.id, taskId, dropped: !isDropped })}
      label={isDropped ? restore : drop}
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
                {`${page.nameOf(student)} · ${result.score}/${result.maximum} → ${Math.min(override, maximum)}/${maximum}`}
              </li>
            ))}
          </ul>
        </Notice>
      )}
    </ActionDialog>
  );
}
