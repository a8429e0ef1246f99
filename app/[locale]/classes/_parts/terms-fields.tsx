import type { ReactNode } from "react";
import { toLocalTime } from "@/lib/classes/basics/time";
import type { Assignment } from "@/lib/classes/model/assignments";
import { type FormTerm, kindsWithTerm } from "@/lib/classes/model/terms-form";
import { Choice, Input, NumberField } from "./fields.client";
import { type Option, optionsOf } from "./options";
import type { ClassPage } from "./open-page";
import { FormSourcePreview } from "./source-preview.client";
import { ItemChoice, OnlyFor, OpensInput, Terms } from "./terms.client";
import { WithholdField } from "./withhold-field";

interface Props {
  page: ClassPage;
  assignment?: Assignment;
  /** The lessons, labs, stages and missions that can be assigned. */
  items?: readonly Option[];
  /** Fields that follow the choice of the item. */
  children?: ReactNode;
}

/** The dates and the scoring of a new or an existing assignment. Only the fields that apply to it are shown. */
export function TermsFields({ page, assignment, items, children }: Props) {
  const { t, me } = page;
  const { timeZone } = me.class;
  const local = (at?: number | null) => (at ? toLocalTime(at, timeZone) : "");
  const fields: Record<FormTerm, ReactNode> = {
    dueAt: (
      <Input
        name="due"
        type="datetime-local"
        label={t.work.due}
        note={t.optional}
        hint={t.zone(timeZone)}
        defaultValue={local(assignment?.dueAt)}
      />
    ),
    opensAt: (
      <OpensInput
        label={t.work.opens}
        note={t.optional}
        hints={t.assignments.opensHint}
        zone={t.zone(timeZone)}
        defaultValue={local(assignment?.opensAt)}
      />
    ),
    points: (
      <NumberField
        name="points"
        min={0}
        max={1000}
        label={t.assignments.points}
        hint={assignment ? undefined : t.assignments.pointsHint}
        defaultValue={assignment?.points}
        required={assignment !== undefined}
      />
    ),
    partialCredit: (
      <Choice
        name="partialCredit"
        label={t.assignments.credit}
        options={optionsOf(t.assignments.credits)}
        defaultValue={String(assignment?.partialCredit ?? false)}
      />
    ),
    latePenalty: (
      <NumberField
        name="latePenalty"
        min={0}
        max={100}
        label={t.assignments.penalty}
        hint={t.assignments.penaltyHint}
        defaultValue={assignment?.latePenalty ?? 0}
        required
      />
    ),
    withholdReference: <WithholdField page={page} assignment={assignment} />,
    // Exams have their own form.
    timeLimit: null,
  };
  return (
    <Terms item={assignment?.item ?? items?.[0]?.value ?? ""}>
      {items && <ItemChoice label={t.assignments.item} options={items} />}
      {children}
      {(Object.keys(fields) as FormTerm[]).map((name) => (
        <OnlyFor key={name} kinds={kindsWithTerm(name)}>
          {fields[name]}
        </OnlyFor>
      ))}
      <OnlyFor kinds={["lab", "stage", "break-it", "mission"]}>
        <FormSourcePreview
          locale={page.locale}
          url={page.action("preview-assignments").url}
          values={assignment ? { assignmentId: assignment.id, item: assignment.item } : {}}
        />
      </OnlyFor>
    </Terms>
  );
}
