/** Converts the course's modules and tracks to items that the planner can assign. */
import { assignable, type Catalog } from "@/lib/classes/model/catalog";
import {
  breakItItem,
  labItem,
  lessonItem,
  missionItem,
  parseItem,
  stageItem,
} from "@/lib/classes/model/item";
import { hasScore } from "@/lib/classes/model/kinds";
import type { Course } from "@/lib/content";
import { selectStages } from "@/lib/contract/split-stages";
import type { Track, TrackStage, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type { PlanItem, PlanModule } from "./draft";

const itemsByKind = { lesson: lessonItem, lab: labItem, mission: missionItem };

function itemOf(
  kind: TrackStep["kind"],
  { id, title, minutes }: Pick<TrackStep, "id" | "title" | "minutes">,
  { items }: Catalog,
): PlanItem {
  const item = itemsByKind[kind](id);
  return { item, title, minutes, ...(kind !== "lesson" && { points: items.get(item)?.points }) };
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

/** The exercise "Break it" has no estimate of its own. */
const breakItMinutes = 20;

/** An assigned stage includes the stages that were split from it. */
function minutesOfStage(stages: readonly Omit<TrackStage, "number">[], id: string): number {
  return selectStages(stages, [id]).reduce((sum, { minutes }) => sum + minutes, 0);
}

/** Every item that a syllabus can name, including optional lessons and single stages. */
export function assignableItems({ modules }: Course, catalog: Catalog, locale: Locale): PlanItem[] {
  const durations = new Map(
    modules
      .flatMap(({ lessons }) => lessons)
      .flatMap((lesson): (readonly [item: string, minutes: number])[] => [
        [lessonItem(lesson.id), lesson.minutes],
        ...lesson.missions.map(({ id, minutes }) => [missionItem(id), minutes] as const),
        ...lesson.labs.flatMap((lab) => [
          [labItem(lab.id), lab.minutes] as const,
          [breakItItem(lab.id), breakItMinutes] as const,
          ...lab.stages.map(
            ({ id }) => [stageItem(lab.id, id), minutesOfStage(lab.stages, id)] as const,
          ),
        ]),
      ]),
  );
  return assignable(catalog).map(({ id, title, points }) => ({
    item: id,
    title: title[locale],
    minutes: durations.get(id) ?? 0,
    ...(hasScore(parseItem(id)) && { points }),
  }));
}

/** A step that is part of a lab becomes one assignment for each stage, with its split-off parts. */
function itemsOf(step: TrackStep, catalog: Catalog, locale: Locale): PlanItem[] {
  const { stages } = step;
  if (!stages) return [itemOf(step.kind, step, catalog)];
  const isIncluded = ({ splitFrom }: TrackStage) => stages.some(({ id }) => id === splitFrom);
  const assigned = stages.filter((stage) => !isIncluded(stage));
  return assigned.flatMap(({ id }) => {
    const minutes = minutesOfStage(stages, id);
    const stage = catalog.items.get(stageItem(step.id, id));
    if (!stage) return [];
    return { item: stage.id, title: stage.title[locale], minutes, points: stage.points };
  });
}

export function planTrack(
  { id, title, steps }: Track,
  catalog: Catalog,
  locale: Locale,
): PlanModule {
  const lessons: PlanItem[][] = [];
  for (const [index, step] of steps.entries()) {
    // Work stays with the lesson just before it. Other steps can go to any week.
    if (step.kind === "lesson" || steps[index - 1]?.kind !== "lesson") lessons.push([]);
    lessons.at(-1)?.push(...itemsOf(step, catalog, locale));
  }
  return { id, title, lessons };
}
