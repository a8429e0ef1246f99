/** A syllabus is a term's work, week by week. This file converts it to the planner's table and back. */
import { sum } from "d3-array";
import { labPartItem, parseLabPart, stageItem } from "@/lib/classes/model/item";
import { plainId } from "@/lib/contract/split-stages";
import type { Locale } from "@/lib/i18n/locales";
import type { PlanModule, PlanPeriod } from "./draft";
import {
  createPlanCourse,
  describePart,
  listGradedStages,
  type PlanCourse,
  type PlanItem,
} from "./plan-items";
import type { WeeklySet } from "./weekly-sets";

export interface SyllabusStep {
  /** The id in the catalog, such as `lab:informer`. */
  readonly item: string;
  /** Missing for the points that the course suggests. */
  readonly points?: number;
}

export interface SyllabusWeek {
  /** It may be empty. */
  readonly topic: string;
  readonly work: readonly SyllabusStep[];
  /** The week has a problem set on the lessons that begin in it. */
  readonly problemSet?: true;
  /** Tells the instructor that a part of the file's topic was read as YAML's syntax. */
  readonly note?: string;
}

export type Syllabus = readonly SyllabusWeek[];

/** An item that a syllabus names and the course lacks. */
export interface MissingItem {
  readonly week: number;
  readonly item: string;
  /** The id that its author may have meant. */
  readonly similar?: string | undefined;
}

export interface PlanSyllabus extends PlanModule {
  /** One for each week. */
  readonly topics: readonly string[];
  /** The weeks that have a problem set, counted from 1. */
  readonly setWeeks?: readonly number[];
  readonly missing: readonly MissingItem[];
  readonly notes: readonly string[];
}

/** Finds an item of the course. One that combines stages is made of those that the course has. */
function findPlanItem(course: PlanCourse, item: string): PlanItem | undefined {
  const part = parseLabPart(item);
  if (!part) return course.items.get(item);

  const findStage = (id: string) => course.items.get(stageItem(part.lab, plainId(id)));
  const ids = part.stages.filter(findStage);
  if (ids.length === 0) return undefined;

  const points = sum(ids, (id) => {
    const stage = findStage(id)!;
    const shares = id === plainId(id) ? 1 : listGradedStages(course, stage.item).length;
    return Math.ceil((stage.points ?? 0) / shares);
  });
  const { title, minutes } = describePart(course, part.lab, listGradedStages(course, item));
  return { item: labPartItem(part.lab, ids), title, minutes, points };
}

/** The item itself or, if it combines stages, their own items. */
function listNamedItems(item: string): string[] {
  const part = parseLabPart(item);
  return part?.stages.map((id) => stageItem(part.lab, plainId(id))) ?? [item];
}

/** @param assignable every item of the course */
export function planSyllabus(
  { id, title }: Pick<PlanModule, "id" | "title">,
  syllabus: Syllabus,
  assignable: readonly PlanItem[],
  locale: Locale,
): PlanSyllabus {
  const course = createPlanCourse(assignable, locale);
  const lessons: PlanItem[][] = [];
  const missing: MissingItem[] = [];
  for (const [index, { work }] of syllabus.entries()) {
    const week = index + 1;
    let isAfterLesson = false;
    for (const { item, points } of work) {
      const named = listNamedItems(item);
      for (const each of named) if (!course.items.has(each)) missing.push({ week, item: each });
      const found = findPlanItem(course, item);
      if (!found) continue;
      const isLesson = found.points === undefined;
      // As in a track, work stays with the lesson just before it when the planner spreads it.
      if (isLesson || !isAfterLesson) lessons.push([]);
      lessons.at(-1)?.push({ ...found, week, ...(points !== undefined && { points }) });
      isAfterLesson = isLesson;
    }
  }
  const notes = syllabus.flatMap(({ note }) => note ?? []);
  const topics = syllabus.map(({ topic }) => topic);
  const setWeeks = syllabus.flatMap(({ problemSet }, index) => (problemSet ? index + 1 : []));
  return { id, title, lessons, topics, missing, notes, ...(setWeeks.length > 0 && { setWeeks }) };
}

/** The table as a syllabus. The work of a period of several weeks is in the week in which it is due. */
export function syllabusOf(
  periods: readonly PlanPeriod[],
  assignable: readonly PlanItem[],
  sets: readonly WeeklySet[] = [],
): Syllabus {
  const suggested = new Map(assignable.map(({ item, points }) => [item, points]));
  return periods.flatMap(({ firstWeek, lastWeek, topic, rows }, index): SyllabusWeek[] => [
    ...Array.from({ length: lastWeek - firstWeek }, () => ({ topic: "", work: [] })),
    {
      topic,
      ...(sets.some(({ period, skipped }) => period === index && !skipped) && { problemSet: true }),
      work: rows
        .filter(({ skipped }) => !skipped)
        .map(({ item, points }) =>
          !points || Number(points) === suggested.get(item)
            ? { item }
            : { item, points: Number(points) },
        ),
    },
  ]);
}
