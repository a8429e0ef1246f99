/** Converts the course's modules and tracks to items that the planner can assign. */
import { sum } from "d3-array";
import {
  listAssignableItems,
  type Catalog,
  findItem,
  findLabOf,
  listStageNumbers,
} from "@/lib/classes/model/catalog";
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
import type { Course } from "@/lib/content";
import { breakItMinutes } from "@/lib/contract/break-it";
import { selectStages } from "@/lib/contract/split-stages";
import type { Track, TrackStage, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type { PlanItem, PlanModule } from "./draft";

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
  return listAssignableItems(catalog).map(({ id, title, points }) => {
    const target = parseItem(id);
    const lab = findLabOf(catalog, target);
    return {
      item: id,
      title: title[locale],
      minutes: durations.get(id) ?? 0,
      ...(hasScore(target) && { points }),
      ...(lab &&
        target.kind === "stage" && { stageNumbers: listStageNumbers(lab, [target.stage]) }),
    };
  });
}

/** A step that is part of a lab becomes one assignment, with all of its stages. */
function itemsOf(step: TrackStep, catalog: Catalog, locale: Locale): PlanItem[] {
  const { stages } = step;
  if (!stages) return [itemOf(step.kind, step, catalog)];
  // A stage's id also stands for the stages that were split from it.
  const isIncluded = ({ splitFrom }: TrackStage) => stages.some(({ id }) => id === splitFrom);
  const ids = stages.filter((stage) => !isIncluded(stage)).map(({ id }) => id);
  const found = findItem(catalog, itemOfStages(step.id, ids));
  if (!found) return [];
  const minutes = sum(stages, (stage) => stage.minutes);
  return [{ item: found.id, title: found.title[locale], minutes, points: found.points }];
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
