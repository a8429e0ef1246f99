"use client";

import type { ReactNode } from "react";
import { examLimits } from "@/lib/contract/exam";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import shared from "../../../_parts/classes.module.css";
import { Checkbox, Input } from "../../../_parts/fields.client";
import { ActionForm, type ActionFormProps } from "../../../_parts/forms.client";
import { useDraftField, useDraftState, useFormDraft } from "../../../_parts/use-draft";
import { TimeLimitField } from "../../../_parts/time-limit-field";
import {
  type ExamFormState,
  type DraftTask,
  entriesOf,
  type ExamModule,
  expandTasks,
  isInPool,
  longestDraw,
  narrowedTo,
  type PoolEntry,
  repeatsQuestions,
  requestOf,
  tasksWithoutDiagnosis,
} from "./draft";
import { applyEdits, listEdits } from "./edited-fields";
import { FormKind, useFormWords, useIsProblemSet } from "./form-kind";
import { LessonList } from "./lesson-list";
import { ModuleList } from "./module-list";
import { ProblemSetFields } from "./problem-set-fields";
import { type AssignedWork, findCoverage, proposeTasks } from "./proposal";
import { askAll, proposeByLesson } from "./set-proposal";
import { TaskList } from "./task-list";
import { TimeFields } from "./time-fields";
import { type QuestionUrls, useQuestionBank } from "./use-question-bank";

interface Props extends Pick<
  ActionFormProps,
  "locale" | "url" | "values" | "stored" | "draftKey" | "next" | "submit"
> {
  initial: ExamFormState;
  /** Whether a student has started, so that the tasks cannot change. */
  isLocked: boolean;
  modules: readonly ExamModule[];
  assigned: readonly AssignedWork[];
  questionUrls: QuestionUrls;
  sections: readonly string[];
  words: Record<"remove" | "optional" | "zone" | "penalty", string>;
}

/** An exam covers whole modules, and a problem set single lessons. */
function lessonsOf(
  tasks: readonly DraftTask[],
  modules: readonly ExamModule[],
  isProblemSet: boolean,
): Set<string> {
  const isUsed = (entry: PoolEntry) => tasks.some((task) => isInPool(task, entry));
  const covered = isProblemSet
    ? entriesOf(modules).filter(isUsed)
    : entriesOf(modules.filter(({ entries }) => entries.some(isUsed)));
  return new Set(covered.map(({ lesson }) => lesson));
}

/** The form of an exam, or of a problem set if `initial` has tries. */
export function ExamForm(props: Props): ReactNode {
  return (
    <FormKind value={props.initial.tries === undefined ? "exam" : "problem-set"}>
      <Form {...props} />
    </FormKind>
  );
}

function Form(props: Props): ReactNode {
  const { initial, isLocked, modules, assigned, questionUrls, sections, words, values, ...form } =
    props;
  const { locale } = form;
  const { setup, size } = useFormWords(locale);
  const isProblemSet = useIsProblemSet();
  const isNew = !initial.tasks;
  const hydrated = useHydrated();
  const bank = useQuestionBank(locale, questionUrls);
  const storedDraft = useFormDraft(form.draftKey);
  const { fields } = useDraftState(storedDraft);
  const draft = applyEdits(initial, fields);
  // The selected lessons follow the opening time until the instructor changes them or a task.
  const [pickedLessons, setPickedLessons] = useDraftField(
    "lessons",
    initial.tasks && [...lessonsOf(initial.tasks, modules, isProblemSet)],
    storedDraft,
  );
  const pick = (lessons: ReadonlySet<string>) => setPickedLessons([...lessons]);
  const [asksQuizzes, setAsksQuizzes] = useDraftField<boolean>("quizzes", false, storedDraft);

  function change(part: Partial<ExamFormState>): void {
    for (const [name, value] of listEdits(initial, fields, part)) storedDraft.set(name, value);
  }

  const coverage = findCoverage(assigned, draft.times, sections);
  const coveredLessons = pickedLessons ? new Set(pickedLessons) : coverage.lessons;
  const coveredModules = narrowedTo(modules, coveredLessons);
  const timeLimit = Number(draft.timeLimit) || Number(initial.timeLimit);
  const tasks =
    draft.tasks ??
    (isProblemSet
      ? proposeByLesson(entriesOf(coveredModules), asksQuizzes).map(([, questions]) =>
          askAll(questions),
        )
      : proposeTasks(coveredModules, coverage.includesMissions, timeLimit));
  const askedTasks = expandTasks(tasks);
  const points = askedTasks.reduce((sum, task) => sum + Number(task.points), 0);
  const minutes = longestDraw(tasks, modules);
  const undiagnosed = isLocked ? [] : tasksWithoutDiagnosis(tasks, modules);
  const hasMissions = entriesOf(coveredModules).some(({ kind }) => kind === "mission");
  const omitsMissions = !draft.tasks && hasMissions && !coverage.includesMissions;

  const coverageProps = { locale, modules, lessons: coveredLessons, onChange: pick };
  const emptyText =
    coveredModules.length > 0 && !draft.tasks ? setup.nothingToPropose : setup.empty;

  if (modules.length === 0 && isNew) return <Notice tone="info">{setup.noSources}</Notice>;

  return (
    <ActionForm {...form} draft={storedDraft} values={{ ...values, ...requestOf(draft, tasks) }}>
      <div className={shared.sides}>
        <fieldset className={shared.group} disabled={!hydrated}>
          <legend>
            {setup.schedule} <small>{words.zone}</small>
          </legend>
          <Input
            name="title"
            label={setup.name}
            hint={setup.nameHint}
            maxLength={examLimits.title}
            value={draft.title}
            onValueChange={(title) => change({ title })}
            required
          />
          {!isProblemSet && (
            <TimeLimitField
              label={setup.timeLimit}
              value={draft.timeLimit}
              onValueChange={(timeLimit) => change({ timeLimit })}
            />
          )}
          <TimeFields
            locale={locale}
            optional={words.optional}
            sections={sections}
            times={draft.times}
            onChange={(times) => change({ times })}
          />
          {isProblemSet ? (
            <ProblemSetFields
              locale={locale}
              penaltyLabel={words.penalty}
              draft={draft}
              onChange={change}
            />
          ) : (
            <Checkbox
              checked={draft.needsRoomCode}
              onChange={(needsRoomCode) => change({ needsRoomCode })}
            >
              {setup.needsRoomCode}
            </Checkbox>
          )}
          {isNew && !isProblemSet && <p className={shared.note}>{setup.solutionsHint}</p>}
        </fieldset>
        {!isLocked && (
          <fieldset className={shared.group} disabled={!hydrated}>
            <legend>{setup.modules}</legend>
            {isNew && assigned.length > 0 && <p className={shared.note}>{setup.modulesHint}</p>}
            {isProblemSet ? (
              <LessonList
                {...coverageProps}
                asksQuizzes={asksQuizzes}
                onAskQuizzes={setAsksQuizzes}
              />
            ) : (
              <ModuleList {...coverageProps} />
            )}
            {draft.tasks && <p className={shared.note}>{setup.editedHint}</p>}
          </fieldset>
        )}
      </div>
      {isLocked ? (
        <Notice tone="info">{setup.locked}</Notice>
      ) : (
        <>
          <p role="status" className={shared.lead}>
            {tasks.length === 0
              ? emptyText
              : `${size(askedTasks.length, points)} · ${setup.duration(minutes)}`}
          </p>
          {omitsMissions && <p className={shared.note}>{setup.noMissions}</p>}
          <TaskList
            locale={locale}
            bank={bank}
            words={words}
            modules={modules}
            covered={coveredModules}
            tasks={tasks}
            isEdited={draft.tasks !== undefined}
            onChange={(edited) => {
              pick(coveredLessons);
              change({ tasks: edited });
            }}
          />
        </>
      )}
      {!isLocked && repeatsQuestions(tasks) && (
        <Notice tone="warn" role="status">
          {setup.tooFew}
        </Notice>
      )}
      {undiagnosed.length > 0 && (
        <Notice tone="warn" role="status">
          {setup.withoutDiagnosis(undiagnosed)}
        </Notice>
      )}
      {draft.timeLimit !== "" && minutes > Number(draft.timeLimit) && (
        <Notice tone="warn" role="status">
          {setup.tooLong}
        </Notice>
      )}
    </ActionForm>
  );
}
