import type { ReactNode } from "react";
import { toAdjustmentFields } from "@/lib/classes/actions/forms/student-work";
import type { Named } from "@/lib/classes/basics/namesakes";
import { marksOf } from "@/lib/classes/basics/rubric";
import type { Assignment } from "@/lib/classes/model/assignments";
import { mayUndo } from "@/lib/classes/model/marking-rights";
import type { StudentRecord } from "@/lib/classes/reports/student-record";
import type { Result } from "@/lib/classes/scoring/result";
import * as grades from "@/lib/i18n/messages/class-grades";
import { Input, NumberField } from "./fields.client";
import { ActionDialog } from "./forms.client";
import { MarkList } from "./marked-work";
import type { ClassPage } from "./open-page";

/** The subject of a dialog that changes one student's assignment. */
export function nameWork(page: ClassPage, student: Named, { title }: Assignment): string {
  return `${page.nameOf(student)} · ${title[page.locale]}`;
}

/** The buttons that override one student's score, or excuse them. */
export function AdjustButtons({
  page,
  student,
  assignment,
  result,
}: {
  page: ClassPage;
  student: Named;
  assignment: Assignment;
  result: Result;
}) {
  const { adjust } = grades[page.locale];
  const values = { assignmentId: assignment.id, memberId: student.id };
  const stored = toAdjustmentFields(result);
  const subject = nameWork(page, student, assignment);
  const reason = (
    <Input name="reason" label={adjust.reason} hint={adjust.reasonHint} maxLength={500} required />
  );

  return (
    <>
      {assignment.points > 0 && assignment.kind !== "manual" && (
        <ActionDialog
          {...page.action("override", values)}
          stored={stored}
          label={adjust.override}
          subject={subject}
          description={adjust.overrideText}
          submit={page.t.save}
        >
          <NumberField
            name="score"
            min={0}
            max={assignment.points}
            decimals={2}
            label={page.t.work.score}
            hint={adjust.earned(result.earned, result.maximum)}
            defaultValue={result.score}
            required
          />
          {reason}
        </ActionDialog>
      )}
      {result.basis !== "excused" && (
        <ActionDialog
          {...page.action("excuse", values)}
          stored={stored}
          label={adjust.excuse}
          subject={subject}
          description={adjust.excuseText}
        >
          {reason}
        </ActionDialog>
      )}
    </>
  );
}

interface NoteProps {
  page: ClassPage;
  adjustment: StudentRecord["adjustments"][number];
  record: StudentRecord | undefined;
  /** Set if the entry has no change of a score that shows the value. */
  showsValue: boolean;
  /** Set if the entry names no work. A move to another section can excuse several assignments. */
  showsTitle: boolean;
}

/** The state of an override, excuse or mark in the history. One that applies can be undone. */
export function AdjustmentNote({
  page,
  adjustment,
  record,
  showsValue,
  showsTitle,
}: NoteProps): ReactNode {
  const { t, locale, time } = page;
  const { adjust } = grades[locale];
  const { id, assignmentId, hundredths, undoneAt, undoneBy } = adjustment;
  const assignment = record?.work.find((each) => each.assignment.id === assignmentId)?.assignment;
  const current = record?.adjustments.find(
    (each) => each.assignmentId === assignmentId && !each.undoneAt,
  );
  return (
    <div>
      {showsTitle && <small>{assignment?.title[locale]}</small>}
      {showsValue && <p>{hundredths === null ? t.status.excused : adjust.set(hundredths / 100)}</p>}
      <MarkList marks={marksOf(adjustment) ?? []} />
      {undoneAt && (
        <small>{adjust.undone(undoneBy?.name ?? adjust.deletedAccount, time(undoneAt))}</small>
      )}
      {!undoneAt && current && current.id !== id && <small>{adjust.replaced}</small>}
      {record && assignment && current?.id === id && mayUndo(page.me, assignment, adjustment) && (
        <ActionDialog
          {...page.action("undo-adjustment", { adjustmentId: id })}
          label={adjust.undo}
          subject={nameWork(page, record.student, assignment)}
          description={adjust.undoText}
          look={{ kind: "secondary" }}
        />
      )}
    </div>
  );
}
