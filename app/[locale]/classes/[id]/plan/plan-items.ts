/** The course's work as the planner knows it in the browser, and the parts of its labs. */
import { sum } from "d3-array";
import { nameLabPart } from "@/lib/classes/model/catalog";
import { findSelectedIds, itemOfStages, labItem, labOf } from "@/lib/classes/model/item";
import { selectStages } from "@/lib/contract/split-stages";
import type { TrackStage } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";

export interface PlanItem {
  readonly item: string;
  readonly title: string;
  readonly minutes: number;
  /** Missing for reading. */
  readonly points?: number;
  /** Its week in a syllabus, from 1. */
  readonly week?: number;
  /** For a whole lab in the list of the course's items: its stages. */
  readonly stages?: readonly PlanStage[];
  /** For a mission: the labs whose reference solution it shows. */
  readonly sourceLabs?: readonly string[] | undefined;
}

export interface PlanStage extends TrackStage {
  /** The starter has its code, so it only tests the stages before it. */
  readonly isGiven?: boolean;
}

export interface PlanCourse {
  /** Every item of the course, by its id. */
  readonly items: ReadonlyMap<string, PlanItem>;
  readonly locale: Locale;
}

export function createPlanCourse(assignable: readonly PlanItem[], locale: Locale): PlanCourse {
  return { items: new Map(assignable.map((each) => [each.item, each])), locale };
}

export const sumMinutes = (work: readonly { minutes: number }[]): number =>
  sum(work, ({ minutes }) => minutes);

/** The stages that an item grades. The list is empty for work other than a lab. */
export function listGradedStages({ items }: PlanCourse, item: string): readonly PlanStage[] {
  const lab = labOf(item);
  if (lab === undefined) return [];

  const stages = items.get(labItem(lab))?.stages ?? [];
  const ids = findSelectedIds(item);
  return ids ? selectStages(stages, ids) : stages;
}

/** An item without points, for some stages of a lab that the course has. */
export function describePart(
  { items, locale }: PlanCourse,
  lab: string,
  chosen: readonly PlanStage[],
): PlanItem {
  const { title, stages = [] } = items.get(labItem(lab))!;
  const numbers = chosen.map(({ number }) => number);
  return {
    item: itemOfStages(lab, stages, chosen),
    title: nameLabPart(title, numbers, locale),
    minutes: sumMinutes(chosen),
  };
}

/** Narrows a lab's item to some of its stages, which get their share of its points by minutes. */
export function takeStages(
  course: PlanCourse,
  whole: PlanItem,
  chosen: readonly PlanStage[],
): PlanItem {
  const stages = listGradedStages(course, whole.item);
  if (chosen.length === stages.length) return whole;

  // Rounding the running total makes the parts' points add up to those of the whole.
  const pointsPerMinute = (whole.points ?? 0) / (sumMinutes(stages) || 1);
  const pointsBefore = (index: number) =>
    Math.round(pointsPerMinute * sumMinutes(stages.slice(0, index)));
  const indexes = chosen.map((stage) => stages.indexOf(stage));
  const points = sum(indexes, (index) => pointsBefore(index + 1) - pointsBefore(index));

  return { ...whole, ...describePart(course, labOf(whole.item)!, chosen), points };
}
