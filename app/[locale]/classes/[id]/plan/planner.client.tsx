"use client";

import { sectionKey } from "@/lib/classes/basics/sections";
import type { CourseHas } from "@/lib/i18n/course-has";
import * as references from "@/lib/i18n/messages/class-references";
import type { Locale } from "@/lib/i18n/locales";
import * as missionMessages from "@/lib/i18n/messages/class-missions";
import * as messages from "@/lib/i18n/messages/class-plan";
import * as syllabusMessages from "@/lib/i18n/messages/class-syllabus";
import type { en as classes } from "@/lib/i18n/messages/classes";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import shared from "../../_parts/classes.module.css";
import { Checkbox, Choice, Input, NumberField } from "../../_parts/fields.client";
import { ActionForm } from "../../_parts/forms.client";
import { type Option, optionsOf, setSelected } from "../../_parts/options";
import { SourcePreview } from "../../_parts/source-preview.client";
import { useDraftField, useFormDraft } from "../../_parts/use-draft";
import {
  assignmentsOf,
  draftOf,
  isMission,
  maxWeeks,
  type PlanItem,
  type PlanModule,
  type RowEdit,
  type Settings,
  toHours,
  totalsOf,
} from "./draft";
import { PlanTable } from "./plan-table";
import styles from "./plan.module.css";
import type { PlanSyllabus } from "./syllabus";
import {
  MissingItems,
  SyllabusDownload,
  SyllabusUpload,
  TopicNotes,
} from "./syllabus-fields.client";
import { leaveOutAssigned } from "./unassigned";

interface PlannerProps {
  locale: Locale;
  url: string;
  draftKey?: string;
  previewUrl: string;
  next: string;
  has: CourseHas;
  modules: readonly PlanModule[];
  tracks: readonly PlanModule[];
  syllabuses: readonly PlanSyllabus[];
  assignable: readonly PlanItem[];
  assigned: readonly { item: string; section: string }[];
  sections: readonly string[];
  start: string;
  words: Pick<typeof classes.assignments, "credit" | "credits" | "penalty"> &
    Record<"section" | "allSections" | "zone", string>;
}

export function Planner(props: PlannerProps) {
  const { locale, modules, tracks, assignable, assigned } = props;
  const t = messages[locale];
  const syllabusWords = syllabusMessages[locale];
  const hydrated = useHydrated();
  const storedDraft = useFormDraft(props.draftKey);
  const [chosenIds, setChosenIds] = useDraftField<string[]>("modules", [], storedDraft);
  const chosen = new Set(chosenIds);
  const setChosen = (ids: ReadonlySet<string>) => setChosenIds([...ids]);
  const [sourceId, setSourceId] = useDraftField<string>("source", "", storedDraft);
  const [uploaded, setUploaded] = useDraftField<PlanSyllabus | null>("uploaded", null, storedDraft);
  const [includesMissions, setIncludesMissions] = useDraftField<boolean>(
    "missions",
    false,
    storedDraft,
  );
  const [includesReading, setIncludesReading] = useDraftField<boolean>(
    "reading",
    false,
    storedDraft,
  );
  const [edits, setEdits] = useDraftField<Record<string, RowEdit>>("edits", {}, storedDraft);
  const [dueDates, setDueDates] = useDraftField<Record<string, string>>(
    "dueDates",
    {},
    storedDraft,
  );
  const defaults: Settings = {
    start: props.start,
    weeks: "12",
    every: "1",
    weekday: "0",
    time: "23:59",
    opensWeekly: "false",
    partialCredit: "true",
    latePenalty: "0",
    withholdReference: "false",
    section: "",
  };
  const [settings, setSettings] = useDraftField("settings", defaults, storedDraft);

  const { section } = settings;
  const assignedItems = assigned
    .filter((each) => !section || !each.section || sectionKey(each.section) === sectionKey(section))
    .map(({ item }) => item);
  const syllabuses = uploaded ? [...props.syllabuses, uploaded] : props.syllabuses;
  const syllabus = syllabuses.find(({ id }) => id === sourceId);
  const source = syllabus ?? tracks.find(({ id }) => id === sourceId);
  const isWanted = ({ item, points }: PlanItem) =>
    (includesReading || points !== undefined) && (source || includesMissions || !isMission(item));
  const selectWork = (all: PlanModule["lessons"]) =>
    leaveOutAssigned(all, assignedItems, assignable, locale)
      .map((items) => items.filter(isWanted))
      .filter((items) => items.length > 0);
  const offered = (source ? [source] : modules.filter(({ id }) => chosen.has(id))).flatMap(
    (each) => each.lessons,
  );
  const lessons = selectWork(offered);
  const periods = draftOf(lessons, settings, edits, dueDates, syllabus?.topics);
  const assignments = assignmentsOf(periods, settings);
  const { minutes, points } = totalsOf(periods.flatMap(({ rows }) => rows));
  const weeks = periods.at(-1)?.lastWeek ?? 1;
  const unassignedReading = includesReading
    ? 0
    : totalsOf(offered.flat().filter((each) => each.points === undefined)).minutes;
  const emptyPeriods = periods.filter(({ rows }) => rows.every(({ skipped }) => skipped));
  const summary = [
    t.summary(toHours(minutes), toHours(minutes / weeks), points),
    unassignedReading > 0 && t.moreReading(toHours(unassignedReading)),
    emptyPeriods.length > 0 && t.idle(emptyPeriods.length, periods.length),
    syllabus && syllabus.topics.length !== weeks && syllabusWords.spread(syllabus.topics.length),
  ];
  const moduleIds = modules.map(({ id }) => id);

  /** A syllabus brings its own weeks, reading and points, which earlier edits would hide. */
  function applySyllabus({ id, topics }: PlanSyllabus): void {
    setSourceId(id);
    setIncludesReading(true);
    setEdits({});
    setSettings({ ...settings, weeks: String(topics.length) });
  }

  function chooseSource(id: string): void {
    const next = syllabuses.find((each) => each.id === id);
    if (next) applySyllabus(next);
    else setSourceId(id);
  }

  return (
    <ActionForm
      locale={locale}
      url={props.url}
      draft={storedDraft}
      next={props.next}
      values={{ assignments }}
      submit={t.submit(assignments.length)}
    >
      <div className={shared.sides}>
        <fieldset className={shared.group} disabled={!hydrated}>
          <legend>{t.content}</legend>
          {tracks.length + syllabuses.length > 0 && (
            <Choice
              label={t.source}
              value={sourceId}
              onChange={(event) => chooseSource(event.target.value)}
              options={[
                { value: "", label: t.modules },
                ...syllabuses.map(({ id, title, topics }) => ({
                  value: id,
                  label: syllabusWords.option(title, topics.length),
                })),
                ...tracks.map(({ id, title, lessons }) => ({
                  value: id,
                  label: t.track(title, toHours(totalsOf(lessons.flat()).minutes)),
                })),
              ]}
            />
          )}
          <SyllabusUpload
            locale={locale}
            assignable={assignable}
            onLoad={(loaded) => {
              setUploaded(loaded);
              applySyllabus(loaded);
            }}
          />
          {!source && (
            <>
              <Checkbox
                checked={chosen.size === modules.length}
                onChange={(on) => setChosen(setSelected(chosen, moduleIds, on))}
              >
                <strong>{t.wholeCourse}</strong>
              </Checkbox>
              <div className={styles.modules}>
                {modules.map(({ id, title, lessons }) => (
                  <Checkbox
                    key={id}
                    checked={chosen.has(id)}
                    onChange={(on) => setChosen(setSelected(chosen, [id], on))}
                  >
                    {title}{" "}
                    <small>{t.hours(toHours(totalsOf(selectWork(lessons).flat()).minutes))}</small>
                  </Checkbox>
                ))}
              </div>
              {props.has.missions && (
                <Checkbox checked={includesMissions} onChange={setIncludesMissions}>
                  {t.missions}
                </Checkbox>
              )}
            </>
          )}
          <Checkbox checked={includesReading} onChange={setIncludesReading}>
            {t.lessons}
          </Checkbox>
        </fieldset>
        <fieldset className={shared.group} disabled={!hydrated}>
          <legend>
            {t.schedule} <small>{props.words.zone}</small>
          </legend>
          <ScheduleFields {...props} settings={settings} onChange={setSettings} />
        </fieldset>
      </div>
      {syllabus && <MissingItems locale={locale} missing={syllabus.missing} />}
      {syllabus && <TopicNotes locale={locale} notes={syllabus.notes} />}
      <p role="status" className={shared.lead}>
        {lessons.length === 0 ? t.empty : summary.filter(Boolean).join(locale === "zh" ? "" : " ")}
      </p>
      {lessons.length > 0 && (
        <PlanTable
          locale={locale}
          periods={periods}
          onEdit={(item, edit) => setEdits({ ...edits, [item]: { ...edits[item], ...edit } })}
          onDue={(defaultDue, due) => setDueDates({ ...dueDates, [defaultDue]: due })}
        />
      )}
      {assignments.length > 0 && (
        <>
          <SyllabusDownload locale={locale} assignable={assignable} periods={periods} />
          <SourcePreview locale={locale} url={props.previewUrl} assignments={assignments} />
        </>
      )}
    </ActionForm>
  );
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

function ScheduleFields({
  locale,
  has,
  words,
  sections,
  settings,
  onChange,
}: PlannerProps & { settings: Settings; onChange: (settings: Settings) => void }) {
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
      <Choice {...field("weekday")} label={t.weekday} options={weekdays(locale)} />
      <Input {...field("time")} type="time" label={t.time} required />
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
        required
      />
      {(has.labs || has.missions) && (
        <Choice
          {...field("withholdReference")}
          label={reference.label}
          options={optionsOf(reference.choices)}
        />
      )}
      {sections.length > 0 && (
        <Choice
          {...field("section")}
          label={words.section}
          options={["", ...sections].map((value) => ({ value, label: value || words.allSections }))}
        />
      )}
      {settings.withholdReference === "true" && (
        <p role="status" className={styles.caveat}>
          {has.labs
            ? `${reference.limits} ${reference.general}`
            : missionMessages[locale].withholdNote}
        </p>
      )}
    </div>
  );
}
