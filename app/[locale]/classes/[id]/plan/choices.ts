/** Converts the course's modules and tracks to items that the planner can assign. */
import { listAssignableItems, type Catalog, findItem } from "@/lib/classes/model/catalog";
import {
  breakItItem,
  itemOfStages,
  labItem,
  lessonItem,
  missionItem,
  parseItem,
  stageItem,
} from "@/lib/classes/model/item";
import { hasScore } from "@/lib/classes/model/kinds";
import type { Course, CourseLab } from "@/lib/content";
import { breakItMinutes } from "@/lib/contract/break-it";
import { selectStages, toStageReference } from "@/lib/contract/split-stages";
import type { Track, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { findClosingPage } from "../../_parts/track-ending";
import { entriesOf, type ExamModule } from "../exams/_setup/draft";
import { proposeByLesson } from "../exams/_setup/set-proposal";
import type { PlanModule } from "./draft";
import { type PlanItem, type PlanStage, sumMinutes } from "./plan-items";
import type { LessonQuestions } from "./weekly-sets";

const itemsByKind = {
  lesson: lessonItem,
  lab: labItem,
  mission: missionItem,
  "break-it": breakItItem,
};

function itemOf(
  kind: TrackStep["kind"],
  { id, title, minutes }: Pick<TrackStep, "id" | "title" | "minutes">,
  { items }: Catalog,
): PlanItem {
  const item = itemsByKind[kind](id);
  if (kind === "lesson") return { item, title, minutes };

  const { points, sourceLabs } = items.get(item) ?? {};
  return { item, title, minutes, points, ...(kind === "mission" && { sourceLabs }) };
}

export function planModules({ modules }: Course, catalog: Catalog): PlanModule[] {
  return modules
    .map(({ id, title, lessons }) => ({
      id,
      title,
      lessons: lessons
        .filter(({ status, optional }) => status === "ready" && !optional)
        .map((lesson) => [
          itemOf("lesson", lesson, catalog),
          ...lesson.labs.map((lab) => itemOf("lab", lab, catalog)),
          ...(lesson.missions ?? []).map((mission) => itemOf("mission", mission, catalog)),
        ]),
    }))
    .filter(({ lessons }) => lessons.length > 0);
}

/** The questions that a weekly problem set can ask about each lesson. */
export function listLessonQuestions(
  { modules }: Course,
  offered: readonly ExamModule[],
): LessonQuestions[] {
  const proposed = new Map(proposeByLesson(entriesOf(offered), true));
  return modules
    .flatMap(({ lessons }) => lessons.filter(({ id }) => proposed.has(id)))
    .map(({ id, labs, missions }) => ({
      items: [
        lessonItem(id),
        ...labs.map((lab) => labItem(lab.id)),
        ...missions.map((mission) => missionItem(mission.id)),
      ],
      questions: proposed
        .get(id)!
        .map(({ id, minutes, isInLesson, examOnly }) => ({ id, minutes, isInLesson, examOnly })),
    }));
}

function listPlanStages(lab: CourseLab, catalog: Catalog): PlanStage[] {
  const groups = catalog.labs.get(lab.id)?.groups ?? [];
  return lab.stages.map((stage, index) => ({
    ...toStageReference(stage),
    number: index + 1,
    minutes: stage.minutes,
    ...(groups.some(({ id, isGiven }) => id === stage.id && isGiven) && { isGiven: true }),
  }));
}

/** Every item that a syllabus can name, including optional lessons and single stages. */
export function assignableItems({ modules }: Course, catalog: Catalog, locale: Locale): PlanItem[] {
  const lessons = modules.flatMap((each) => each.lessons);
  const labs = new Map(lessons.flatMap((each) => each.labs).map((lab) => [labItem(lab.id), lab]));
  const durations = new Map(
    lessons.flatMap((lesson): (readonly [item: string, minutes: number])[] => [
      [lessonItem(lesson.id), lesson.minutes],
      ...lesson.missions.map(({ id, minutes }) => [missionItem(id), minutes] as const),
      ...lesson.labs.flatMap((lab) => [
        [labItem(lab.id), lab.minutes] as const,
        [breakItItem(lab.id), breakItMinutes] as const,
        ...lab.stages.map(
          ({ id }) => [stageItem(lab.id, id), sumMinutes(selectStages(lab.stages, [id]))] as const,
        ),
      ]),
    ]),
  );
  return listAssignableItems(catalog).map(({ id, title, points }) => {
    const lab = labs.get(id);
    return {
      item: id,
      title: title[locale],
      minutes: durations.get(id) ?? 0,
      ...(hasScore(parseItem(id)) && { points }),
      ...(lab && { stages: listPlanStages(lab, catalog) }),
    };
  });
}

/** A step that is part of a lab becomes one item, with all of its stages. */
function itemsOf(step: TrackStep, catalog: Catalog, locale: Locale): PlanItem[] {
  const { stages } = step;
  if (!stages) return [itemOf(step.kind, step, catalog)];

  const allStages = catalog.labs.get(step.id)?.groups ?? [];
  const found = findItem(catalog, itemOfStages(step.id, allStages, stages));
  return found ? [{ item: found.id, title: found.title[locale], minutes: sumMinutes(stages) }] : [];
}

const minutesPerPoint = 5;

/** The course's own points are for whole labs, so they would not fit the parts that a track takes. */
function withPointsByTime(work: PlanItem): PlanItem {
  if (!hasScore(parseItem(work.item))) return work;
  return { ...work, points: Math.max(1, Math.round(work.minutes / minutesPerPoint)) };
}

export function planTrack(
  { id, title, steps, ending }: Track,
  catalog: Catalog,
  locale: Locale,
): PlanModule {
  const lessons: PlanItem[][] = [];
  for (const [index, step] of steps.entries()) {
    // Work stays with the lesson just before it. Other steps can go to any week.
    if (step.kind === "lesson" || steps[index - 1]?.kind !== "lesson") lessons.push([]);
    lessons.at(-1)?.push(...itemsOf(step, catalog, locale).map(withPointsByTime));
  }
  return { id, title, lessons, ending: findClosingPage({ ending }) };
}
