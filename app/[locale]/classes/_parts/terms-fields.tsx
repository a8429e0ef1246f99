import type { Assignment } from "@/lib/classes/assignments/assignments";
import { toLocalTime } from "@/lib/classes/assignments/time";
import * as missions from "@/lib/i18n/messages/class-missions";
import { Choice, Input } from "./fields.client";
import { optionsOf } from "./options";
import type { ClassPage } from "./open-page";
import { WithholdField } from "./withhold-field";

/** The dates and the scoring of a new or an existing assignment. */
export function TermsFields({ page, assignment }: { page: ClassPage; assignment?: Assignment }) {
  const { t, me } = page;
  const { timeZone } = me.class;
  const local = (at?: number | null) => (at ? toLocalTime(at, timeZone) : "");
  return (
    <>
      <Input
        name="due"
        type="datetime-local"
        label={t.work.due}
        note={t.optional}
        hint={t.zone(timeZone)}
        defaultValue={local(assignment?.dueAt)}
      />
      <Input
        name="opens"
        type="datetime-local"
        label={t.work.opens}
        note={t.optional}
        hint={t.assignments.opensHint}
        defaultValue={local(assignment?.opensAt)}
      />
      {(!assignment || assignment.mission) && (
        <Input
          name="timeLimit"
          type="number"
          min={1}
          max={1440}
          label={missions[page.locale].timeLimit}
          note={t.optional}
          hint={missions[page.locale].timeLimitHint}
          defaultValue={assignment?.timeLimit ?? ""}
        />
      )}
      {!assignment?.lesson && (
        <>
          <Input
            name="points"
            type="number"
            min={0}
            max={1000}
            label={t.assignments.points}
            hint={assignment ? undefined : t.assignments.pointsHint}
            defaultValue={assignment?.points}
          />
          {!assignment?.stage && !assignment?.mission && (
            <Choice
              name="partialCredit"
              label={t.assignments.credit}
              options={optionsOf(t.assignments.credits)}
              defaultValue={String(assignment?.partialCredit ?? false)}
            />
          )}
          <Input
            name="latePenalty"
            type="number"
            min={0}
            max={100}
            label={t.assignments.penalty}
            hint={t.assignments.penaltyHint}
            defaultValue={assignment?.latePenalty ?? 0}
          />
          <WithholdField page={page} assignment={assignment} />
        </>
      )}
    </>
  );
}
