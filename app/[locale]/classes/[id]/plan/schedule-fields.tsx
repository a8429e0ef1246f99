/** The planner's settings for the term's dates and for scoring. */
import type { ReactNode } from "react";
import type { CourseHas } from "@/lib/i18n/course-has";
import type { Locale } from "@/lib/i18n/locales";
import * as missionMessages from "@/lib/i18n/messages/class-missions";
import * as messages from "@/lib/i18n/messages/class-plan";
import * as references from "@/lib/i18n/messages/class-references";
import type { en as classes } from "@/lib/i18n/messages/classes";
import { Checkbox, Choice, Input, NumberField } from "../../_parts/fields.client";
import { type Option, optionsOf } from "../../_parts/options";
import { maxWeeks, type Settings } from "./draft";
import styles from "./plan.module.css";
import type { ScheduleState } from "./use-schedules";

export interface ScheduleProps {
  locale: Locale;
  has: CourseHas;
  sections: readonly string[];
  words: Pick<typeof classes.assignments, "credit" | "credits" | "penalty" | "penaltyHint"> &
    Record<"section" | "allSections" | "zone", string>;
}

/** From Monday to Sunday; the values are those of `Date.getDay`. */
function weekdays(locale: Locale): Option[] {
  const names = new Intl.DateTimeFormat(locale, { weekday: "long", timeZone: "UTC" });
  // 1 January 2024 was a Monday.
  return [1, 2, 3, 4, 5, 6, 7].map((day) => ({
    value: String(day % 7),
    label: names.format(Date.UTC(2024, 0, day)),
  }));
}

export function ScheduleFields({
  locale,
  has,
  words,
  sections,
  state,
}: ScheduleProps & { state: ScheduleState }): ReactNode {
  const { settings, setSettings: onChange } = state;
  const t = messages[locale];
  const reference = references[locale];
  const field = (name: keyof Settings) => ({
    name,
    value: settings[name],
    onChange: (event: { target: { value: string } }) =>
      onChange({ ...settings, [name]: event.target.value }),
  });
  const numberField = (name: keyof Settings) => ({
    name,
    value: settings[name],
    onValueChange: (value: string) => onChange({ ...settings, [name]: value }),
  });

  return (
    <div className={styles.settings}>
      <Input {...field("start")} type="date" label={t.start} required />
      <NumberField {...numberField("weeks")} min={1} max={maxWeeks} label={t.weeks} required />
      <Choice {...field("every")} label={t.every} options={optionsOf(t.rhythms)} />
      {state.canBeBySection && (
        <div className={styles.caveat}>
          <Checkbox checked={state.isBySection} onChange={state.setIsBySection}>
            {t.bySection}
          </Checkbox>
        </div>
      )}
      <DueFields locale={locale} state={state} />
      <Choice {...field("opensWeekly")} label={t.opens} options={optionsOf(t.openings)} />
      {has.labs && (
        <Choice
          {...field("partialCredit")}
          label={words.credit}
          options={optionsOf(words.credits)}
        />
      )}
      <NumberField
        {...numberField("latePenalty")}
        min={0}
        max={100}
        label={words.penalty}
        hint={words.penaltyHint}
        required
      />
      {(has.labs || has.missions) && (
        <Choice
          {...field("withholdReference")}
          label={reference.label}
          options={optionsOf(reference.choices)}
        />
      )}
      {sections.length > 0 && !state.isBySection && (
        <Choice
          {...field("section")}
          label={words.section}
          options={["", ...sections].map((value) => ({ value, label: value || words.allSections }))}
        />
      )}
      {(has.labs || has.missions) && settings.withholdReference === "true" && (
        <p role="status" className={styles.caveat}>
          {has.labs ? reference.limits : missionMessages[locale].withholdNote}
        </p>
      )}
    </div>
  );
}

function DueFields({ locale, state }: { locale: Locale; state: ScheduleState }): ReactNode {
  const t = messages[locale];
  const { schedules, isBySection, changeSchedule } = state;
  return schedules.map((schedule, index) => {
    const field = (name: "weekday" | "time") => ({
      name: isBySection ? `${name}-${index}` : name,
      label: isBySection ? `${t[name]} · ${schedule.section}` : t[name],
      value: schedule[name],
      onChange: (event: { target: { value: string } }) =>
        changeSchedule({ ...schedule, [name]: event.target.value }),
    });
    return (
      <div key={index} className={state.canBeBySection ? styles.due : styles.inGrid}>
        <Choice {...field("weekday")} options={weekdays(locale)} />
        <Input {...field("time")} type="time" required />
      </div>
    );
  });
}
