import type { ReactNode } from "react";
import { toTaskScoreFields } from "@/lib/classes/actions/forms/sitting";
import type { TaskResult } from "@/lib/contract/exam";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import { NumberField } from "../../../_parts/fields.client";
import { ActionDialog } from "../../../_parts/forms.client";
import type { ExamProps } from "./frame";

interface Props extends ExamProps {
  memberId: string;
  task: TaskResult;
}

/** The button that sets one student's score in one task. */
export function TaskScoreDialog({ page, exam, memberId, task }: Props): ReactNode {
  const { t, locale } = page;
  const words = getExamWords(locale, exam);
  const { taskId, points, isDropped } = task;
  const row = exam.rows.find(({ student }) => student.id === memberId);
  if (!page.editable || !row || isDropped) return null;
  const name = words.task(exam.tasks.findIndex(({ id }) => id === taskId) + 1);
  const isAdjusted = row.override !== undefined || row.result.basis === "excused";
  const stored = toTaskScoreFields(task);
  return (
    <ActionDialog
      {...page.action("task-score", { assignmentId: row.assignment.id, memberId, taskId })}
      stored={stored}
      label={words.taskScore.set}
      subject={`${page.nameOf(row.student)} · ${name}`}
      description={isAdjusted ? words.taskScore.adjusted : words.taskScore.text}
      submit={t.save}
    >
      <NumberField
        name="score"
        min={0}
        max={points}
        decimals={2}
        label={t.work.score}
        hint={words.taskScore.hint(points)}
        defaultValue={stored["score"]}
      />
    </ActionDialog>
  );
}
