import type { ReactNode } from "react";
import { toExtensionFields } from "@/lib/classes/actions/forms/student-work";
import type { Member } from "@/lib/classes/model/access";
import type { Assignment } from "@/lib/classes/model/assignments";
import type { Result } from "@/lib/classes/scoring/result";
import { nameWork } from "./adjustments";
import { Input } from "./fields.client";
import { ActionDialog } from "./forms.client";
import type { ClassPage } from "./open-page";

interface Props {
  page: ClassPage;
  student: Member;
  assignment: Assignment;
  result: Result;
}

/** The button that gives one student a later due date. */
export function ExtensionDialog({ page, student, assignment, result }: Props): ReactNode {
  const { t } = page;
  const { timeZone } = page.me.class;
  const stored = toExtensionFields(result, timeZone);
  return (
    <ActionDialog
      {...page.action("extend", { assignmentId: assignment.id, memberId: student.id })}
      stored={stored}
      label={t.student.extend}
      subject={nameWork(page, student, assignment)}
      description={t.student.extendText}
      submit={t.save}
    >
      <Input
        name="due"
        type="datetime-local"
        label={t.work.due}
        hint={t.zone(timeZone)}
        defaultValue={stored["due"]}
      />
    </ActionDialog>
  );
}
