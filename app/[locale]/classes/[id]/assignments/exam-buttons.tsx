import type { ReactNode } from "react";
import { toAssignmentFields } from "@/lib/classes/actions/forms/assignment";
import { toLocalTime } from "@/lib/classes/basics/time";
import type { ExamAssignment } from "@/lib/classes/model/assignments";
import * as messages from "@/lib/i18n/messages/class-exams";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Input, NumberField } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import { TimeLimitField } from "../../_parts/time-limit-field";

interface Props {
  page: ClassPage;
  assignment: ExamAssignment;
}

/** The buttons in the row of an exam or a problem set. */
export function ExamButtons({ page, assignment }: Props): ReactNode {
  const { t, locale } = page;
  const title = assignment.title[locale];
  // With a single mission, each section has an exam of its own.
  const allSections = assignment.kind !== "mission-exam";
  return (
    <>
      {assignment.kind === "mission-exam" ? (
        <SingleMissionDialog page={page} assignment={assignment} />
      ) : (
        <LinkButton
          kind="quiet"
          size="small"
          href={`/${locale}${assignment.path}/edit`}
          aria-label={`${t.edit} · ${title}`}
        >
          {t.edit}
        </LinkButton>
      )}
      <ActionDialog
        {...page.action("unassign", { assignmentId: assignment.id, allSections })}
        label={t.remove}
        subject={title}
        description={getExamWords(locale, assignment).removeText}
        kind="danger"
      />
    </>
  );
}

/** An exam of a single mission has no title, pools or room code to edit. */
function SingleMissionDialog({ page, assignment }: Props) {
  const { t, locale } = page;
  const { setup } = messages[locale];
  const { timeZone } = page.me.class;
  return (
    <ActionDialog
      {...page.action("update-assignment", { assignmentId: assignment.id })}
      stored={toAssignmentFields([assignment], timeZone)}
      label={t.edit}
      subject={assignment.title[locale]}
      submit={t.save}
    >
      <Input
        name="opens"
        type="datetime-local"
        label={setup.opens}
        hint={t.zone(timeZone)}
        defaultValue={toLocalTime(Number(assignment.opensAt), timeZone)}
        required
      />
      <TimeLimitField label={setup.timeLimit} defaultValue={assignment.timeLimit ?? ""} />
      <NumberField
        name="points"
        min={0}
        max={1000}
        label={t.assignments.points}
        defaultValue={assignment.points}
        required
      />
    </ActionDialog>
  );
}
