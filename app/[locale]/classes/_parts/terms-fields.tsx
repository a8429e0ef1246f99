import type { ReactNode } from "react";
import { toLocalTime } from "@/lib/classes/basics/time";
import type { Assignment } from "@/lib/classes/model/assignments";
import { type FormTerm, kindsWithTerm } from "@/lib/classes/model/terms-form";
import { proposedLatePenalty } from "@/lib/contract/late-rule";
import { Choice, NumberField } from "./fields.client";
import { ItemChoice } from "./item-choice.client";
import { listItemOptions } from "./item-options";
import { nameSections } from "./messages";
import { optionsOf } from "./options";
import type { ClassPage } from "./open-page";
import { type AudienceOption, SectionDateFields, type SectionDates } from "./section-dates.client";
import { OnlyFor, Terms } from "./terms.client";
import { WithholdField } from "./withhold-field";

interface Props {
  page: ClassPage;
  /** For an edit: the assignments of one row, which differ only in their sections and dates. */
  assignments?: readonly Assignment[];
  /** For new work: the class's sections. */
  sections?: readonly string[];
}

/** No section has this name, because names are trimmed. */
const eachSection = " ";

/** Offers the sections together, if there are several, and then each by itself. */
function offerSections(sections: readonly SectionDates[], label: string): AudienceOption[] {
  const single = sections.map((each) => ({
    value: each.section,
    label: each.section,
    sections: [each],
  }));
  return sections.length > 1 ? [{ value: eachSection, label, sections }, ...single] : single;
}

function listAudiences({ page, assignments, sections = [] }: Props): AudienceOption[] {
  const { t, me, locale } = page;
  if (!assignments) {
    const undated = (section: string) => ({ section, due: "", opens: "" });
    const wholeClass = { value: "", label: t.table.allSections, sections: [undated("")] };
    return [wholeClass, ...offerSections(sections.map(undated), t.assignments.eachSection)];
  }

  const local = (at: number | null) => (at ? toLocalTime(at, me.class.timeZone) : "");
  const stored = assignments.map(({ id, section, dueAt, opensAt }) => ({
    section,
    assignmentId: id,
    due: local(dueAt),
    opens: local(opensAt),
  }));
  return offerSections(stored, nameSections(locale, assignments));
}

/** The dates and the scoring of a new or an existing assignment. Only the fields that apply to it are shown. */
export function TermsFields(props: Props): ReactNode {
  const { page } = props;
  const { t, me, scope, locale } = page;
  const assignment = props.assignments?.[0];
  const items = assignment ? undefined : listItemOptions(scope.catalog, locale);
  const { item, firstStage, lastStage } = t.assignments;

  const fields: Record<FormTerm, ReactNode> = {
    dueAt: (
      <SectionDateFields
        audiences={listAudiences(props)}
        opensHints={t.assignments.opensHint}
        words={{
          section: t.person.section,
          due: t.work.due,
          opens: t.work.opens,
          optional: t.optional,
          zone: t.zone(me.class.timeZone),
        }}
      />
    ),
    // `SectionDateFields` has the opening dates too.
    opensAt: null,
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
        defaultValue={assignment?.latePenalty ?? proposedLatePenalty}
        required
      />
    ),
    withholdReference: <WithholdField page={page} assignment={assignment} />,
    // Exams have their own form.
    timeLimit: null,
  };

  return (
    <Terms item={assignment?.item ?? items?.options[0]?.value ?? ""}>
      {items && <ItemChoice {...items} labels={{ item, firstStage, lastStage }} />}
      {(Object.keys(fields) as FormTerm[]).map((name) => (
        <OnlyFor key={name} kinds={kindsWithTerm(name)}>
          {fields[name]}
        </OnlyFor>
      ))}
    </Terms>
  );
}
