import type { ReactNode } from "react";
import { splitWindow } from "@/lib/classes/actions/forms/edit-form";
import { toExtraTimeFields, toMakeUpFields } from "@/lib/classes/actions/forms/sitting";
import type { ExamRow } from "@/lib/classes/reports/exam-overview";
import * as messages from "@/lib/i18n/messages/class-exams";
import * as missions from "@/lib/i18n/messages/class-missions";
import { Notice } from "@/lib/ui/primitives/notice";
import { ExtensionDialog } from "../../../_parts/extension-dialog";
import { Input, NumberField } from "../../../_parts/fields.client";
import { ActionDialog } from "../../../_parts/forms.client";
import type { ExamProps } from "./frame";
import { hasLateWork, scoreWithLateWork } from "./summary";

interface Props extends ExamProps {
  row: ExamRow;
}

/** The buttons that change one student's sitting. An assistant can only give extra time, before it ends. */
export function SittingActions({ page, exam, row }: Props): ReactNode {
  const { lateWork } = messages[page.locale];
  const { student, assignment, result, phase } = row;
  const isTimed = exam.kind !== "problem-set";
  if (!page.editable) {
    return (
      isTimed &&
      phase !== "ended" &&
      phase !== "missed" && <ExtraTimeDialog page={page} row={row} />
    );
  }
  return (
    <>
      {hasLateWork(row) && (
        <ActionDialog
          {...page.action("accept-late-work", {
            assignmentId: assignment.id,
            memberId: student.id,
          })}
          label={lateWork.accept}
          subject={page.nameOf(student)}
          description={lateWork.text(scoreWithLateWork(row), result.maximum)}
        />
      )}
      {isTimed ? (
        <ExtraTimeDialog page={page} row={row} />
      ) : (
        <ExtensionDialog page={page} student={student} assignment={assignment} result={result} />
      )}
      {isTimed && student.userId !== null && <MakeUpDialog page={page} exam={exam} row={row} />}
    </>
  );
}

function ExtraTimeDialog({ page, row }: Omit<Props, "exam">) {
  const { student, assignment, extraMinutes } = row;
  const words = missions[page.locale];
  return (
    <ActionDialog
      {...page.action("extra-time", { assignmentId: assignment.id, memberId: student.id })}
      stored={toExtraTimeFields(row)}
      label={words.extraTime}
      subject={page.nameOf(student)}
      description={messages[page.locale].students.extraText}
      submit={page.t.save}
    >
      <NumberField
        name="minutes"
        min={0}
        max={1440}
        label={words.extraMinutes}
        hint={words.extraHint}
        defaultValue={extraMinutes}
        required
      />
    </ActionDialog>
  );
}

function MakeUpDialog({ page, exam, row }: Props) {
  const { t } = page;
  const { makeUp: words, setup } = messages[page.locale];
  const { student, assignment } = row;
  const { timeZone } = page.me.class;
  const stored = toMakeUpFields(row, timeZone);
  const { opens, closes } = splitWindow(stored["window"]);
  const isPlanned = opens !== "";
  return (
    <ActionDialog
      {...page.action("make-up", { assignmentId: assignment.id, memberId: student.id })}
      stored={stored}
      label={words.title}
      subject={page.nameOf(student)}
      description={words.text}
      submit={t.save}
    >
      {exam.needsRoomCode && <Notice tone="info">{words.ownCode}</Notice>}
      {exam.wereSolutionsOut && <Notice tone="warn">{words.released}</Notice>}
      <Input
        name="opens"
        type="datetime-local"
        label={setup.opens}
        hint={isPlanned ? `${t.zone(timeZone)} ${words.opensHint}` : t.zone(timeZone)}
        defaultValue={opens}
        required={!isPlanned}
      />
      <Input
        name="closes"
        type="datetime-local"
        label={setup.closes}
        note={t.optional}
        hint={words.closesHint}
        defaultValue={closes}
      />
    </ActionDialog>
  );
}
