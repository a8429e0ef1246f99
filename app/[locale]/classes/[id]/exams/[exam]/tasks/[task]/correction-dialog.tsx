import type { ReactNode } from "react";
import type { Task } from "@/lib/classes/exams/pools";
import { corrections } from "@/lib/contract/exam";
import * as messages from "@/lib/i18n/messages/class-exams";
import shared from "../../../../../_parts/classes.module.css";
import { Choice } from "../../../../../_parts/fields.client";
import { ActionDialog } from "../../../../../_parts/forms.client";
import type { ExamProps } from "../../../_staff/frame";

interface Props extends ExamProps {
  task: Task;
  source: string;
}

/** The button that gives one entry of a pool full credit or a corrected key. */
export function CorrectionDialog({ page, exam, task, source }: Props): ReactNode {
  const words = messages[page.locale].correction;
  const current = task.corrections.get(source);
  const hasKey = task.kind === "question";
  const choices = [
    ...corrections.filter((each) => hasKey || each !== "new-key"),
    ...(current ? (["none"] as const) : []),
  ];
  return (
    <ActionDialog
      {...page.action("correct-entry", { examId: exam.id, taskId: task.id, source })}
      label={words.correct}
      subject={source}
      description={words.text}
      submit={page.t.save}
    >
      <Choice
        name="correction"
        label={words.label}
        defaultValue={current}
        options={choices.map((value) => ({ value, label: words.choices[value] }))}
      />
      {hasKey && <p className={shared.note}>{words.keyHint}</p>}
    </ActionDialog>
  );
}
