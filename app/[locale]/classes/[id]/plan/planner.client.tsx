"use client";

import { intersection } from "d3-array";
import { maxPlannedAssignments } from "@/lib/classes/basics/schedule";
import * as messages from "@/lib/i18n/messages/class-plan";
import * as problemSetMessages from "@/lib/i18n/messages/class-problem-sets";
import * as syllabusMessages from "@/lib/i18n/messages/class-syllabus";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import shared from "../../_parts/classes.module.css";
import { Checkbox, Choice } from "../../_parts/fields.client";
import { ActionForm } from "../../_parts/forms.client";
import { setSelected } from "../../_parts/options";
import { useDraftField, useFormDraft } from "../../_parts/use-draft";
import { selectAsked } from "../exams/_setup/set-proposal";
import {
  assignmentsOf,
  draftOf,
  isMission,
  type PlanModule,
  type RowEdit,
  toHours,
  totalsOf,
} from "./draft";
import { createPlanCourse, type PlanItem } from "./plan-items";
import { PlanTable } from "./plan-table";
import styles from "./plan.module.css";
import { ScheduleFields, type ScheduleProps } from "./schedule-fields";
import { type AssignedItem, leaveOutAssignedRows, listAssignedItems } from "./sections";
import type { PlanSyllabus } from "./syllabus";
import {
  MissingItems,
  SyllabusDownload,
  SyllabusUpload,
  TopicNotes,
} from "./syllabus-fields.client";
import { leaveOutAssigned } from "./unassigned";
import { useSchedules } from "./use-schedules";
import { WeeklySetNotes } from "./weekly-set-notes";
import { type LessonQuestions, penaltyOfSets, planWeeklySets, problemSetsOf } from "./weekly-sets";

interface PlannerProps extends ScheduleProps {
  url: string;
  draftKey?: string;
  next: string;
  modules: readonly PlanModule[];
  tracks: readonly PlanModule[];
  syllabuses: readonly PlanSyllabus[];
  assignable: readonly PlanItem[];
  assigned: readonly AssignedItem[];
  questions: readonly LessonQuestions[];
  start: string;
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
  // A draft can have modules and no source, because release 1.5 opened on the modules.
  const firstSource = chosenIds.length > 0 ? "" : (tracks[0]?.id ?? "");
  const [sourceId, setSourceId] = useDraftField<string>("source", firstSource, storedDraft);
  const track = tracks.find(({ id }) => id === sourceId);
  const [uploaded, setUploaded] = useDraftField<PlanSyllabus | null>("uploaded", null, storedDraft);
  const [includesMissions, setIncludesMissions] = useDraftField<boolean>(
    "missions",
    false,
    storedDraft,
  );
  const [includesReading, setIncludesReading] = useDraftField<boolean>(
    "reading",
    track !== undefined,
    storedDraft,
  );
  const [includesSets, setIncludesSets] = useDraftField<boolean>("sets", false, storedDraft);
  const [asksQuizzes, setAsksQuizzes] = useDraftField<boolean>("quizzes", false, storedDraft);
  const [edits, setEdits] = useDraftField<Record<string, RowEdit>>("edits", {}, storedDraft);
  const state = useSchedules(storedDraft, props.start, props.sections);
  const { settings, setSettings, schedules } = state;

  const itemsBySchedule = schedules.map(({ section }) => listAssignedItems(assigned, section));
  // The table has all the work that some section lacks.
  const assignedItems = [...intersection(...itemsBySchedule)];

  const syllabuses = uploaded ? [...props.syllabuses, uploaded] : props.syllabuses;
  const syllabus = syllabuses.find(({ id }) => id === sourceId);
  const source = syllabus ?? track;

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
  const work = syllabus
    ? { lessons, topics: syllabus.topics }
    : { lessons, course: createPlanCourse(assignable, locale) };

  const plans = schedules.map((schedule) => ({
    schedule,
    periods: draftOf(work, { ...settings, ...schedule }, edits, schedule.dueDates),
  }));
  const { periods } = plans[0]!;
  const assignments = plans.flatMap((plan, index) => {
    const lacking = leaveOutAssignedRows(plan.periods, itemsBySchedule[index]!, assignable, locale);
    return assignmentsOf(lacking, { ...settings, ...plan.schedule });
  });
  const isPartlyAssigned = itemsBySchedule.some((items) => items.length > assignedItems.length);

  const weeks = periods.at(-1)?.lastWeek ?? 1;
  const setWeeks = syllabus?.topics.length === weeks ? syllabus.setWeeks : undefined;
  const questions = props.questions.map((lesson) => ({
    ...lesson,
    questions: selectAsked(lesson.questions, asksQuizzes),
  }));
  const sets = includesSets ? planWeeklySets(periods, questions, edits, setWeeks) : [];
  const problemSets = problemSetsOf(sets, plans, settings, ({ firstWeek, lastWeek }) =>
    t.setTitle(t.period(firstWeek, lastWeek)),
  );

  const { minutes, points } = totalsOf([...periods.flatMap(({ rows }) => rows), ...sets]);
  const unassignedReading = includesReading
    ? 0
    : totalsOf(offered.flat().filter((each) => each.points === undefined)).minutes;
  const emptyPeriods = periods.filter(({ rows }) => rows.every(({ skipped }) => skipped));
  const summary = [
    t.summary(toHours(minutes), toHours(minutes / weeks), points),
    unassignedReading > 0 && t.moreReading(toHours(unassignedReading)),
    emptyPeriods.length > 0 && t.idle(emptyPeriods.length, periods.length),
    syllabus && syllabus.topics.length !== weeks && syllabusWords.spread(syllabus.topics.length),
    state.isBySection && isPartlyAssigned && t.partlyAssigned,
    assignments.length > maxPlannedAssignments && t.tooMany(maxPlannedAssignments),
  ];
  const moduleIds = modules.map(({ id }) => id);

  /** A syllabus brings its own weeks, reading and points, which earlier edits would hide. */
  function applySyllabus({ id, topics, setWeeks }: PlanSyllabus): void {
    setSourceId(id);
    setIncludesReading(true);
    if (setWeeks) setIncludesSets(true);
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
      values={{ assignments, problemSets }}
      submit={t.submit(new Set(assignments.map(({ item }) => item)).size + problemSets.length)}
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
          {props.questions.length > 0 && (
            <Checkbox checked={includesSets} onChange={setIncludesSets}>
              {t.sets}
            </Checkbox>
          )}
          {includesSets && (
            <Checkbox checked={asksQuizzes} onChange={setAsksQuizzes}>
              {problemSetMessages[locale].terms.askQuizzes}
            </Checkbox>
          )}
        </fieldset>
        <fieldset className={shared.group} disabled={!hydrated}>
          <legend>
            {t.schedule} <small>{props.words.zone}</small>
          </legend>
          <ScheduleFields {...props} state={state} />
        </fieldset>
      </div>
      {syllabus && <MissingItems locale={locale} missing={syllabus.missing} />}
      {syllabus && <TopicNotes locale={locale} notes={syllabus.notes} />}
      <p role="status" className={shared.lead}>
        {lessons.length === 0 ? t.empty : summary.filter(Boolean).join(locale === "zh" ? "" : " ")}
      </p>
      {lessons.length > 0 && includesSets && (
        <WeeklySetNotes locale={locale} sets={sets} latePenalty={penaltyOfSets(settings)} />
      )}
      {lessons.length > 0 && (
        <PlanTable
          locale={locale}
          plans={plans}
          sets={sets}
          ending={track?.ending}
          onEdit={(item, edit) => setEdits({ ...edits, [item]: { ...edits[item], ...edit } })}
          onSchedule={state.changeSchedule}
        />
      )}
      {assignments.length > 0 && (
        <>
          <SyllabusDownload locale={locale} assignable={assignable} periods={periods} sets={sets} />
        </>
      )}
    </ActionForm>
  );
}
