/** A syllabus is a term's work, week by week. This file converts it to the planner's table and back. */
import { sum } from "d3-array";
import { nameLabPart } from "@/lib/classes/model/catalog";
import { labItem, labPartItem, parseLabPart, stageItem } from "@/lib/classes/model/item";
import type { Locale } from "@/lib/i18n/locales";
import { listStageItems, type PlanItem, type PlanModule, type PlanPeriod } from "./draft";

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
  readonly missing: readonly MissingItem[];
  readonly notes: readonly string[];
}

/** Finds an item of the course. One that combines stages is made of those that the course has. */
export function findPlanItem(
  known: ReadonlyMap<string, PlanItem>,
  item: string,
  locale: Locale,
): PlanItem | undefined {
  const part = parseLabPart(item);
  if (!part) return known.get(item);
  const lab = known.get(labItem(part.lab));
  const ids = part.stages.filter((id) => known.has(stageItem(part.lab, id)));
  if (!lab || ids.length === 0) return undefined;
  const stages = ids.map((id) => known.get(stageItem(part.lab, id))!);
  const numbers = new Set(stages.flatMap(({ stageNumbers = [] }) => stageNumbers));
  return {
    item: labPartItem(part.lab, ids),
    title: nameLabPart(
      lab.title,
      [...numbers].sort((a, b) => a - b),
      locale,
    ),
    minutes: sum(stages, ({ minutes }) => minutes),
    points: sum(stages, ({ points }) => points),
  };
}

/** @param assignable every item of the course */
export function planSyllabus(
  { id, title }: Pick<PlanModule, "id" | "title">,
  syllabus: Syllabus,
  assignable: readonly PlanItem[],
  locale: Locale,
): PlanSyllabus {
  const known = new Map(assignable.map((each) => [each.item, each]));
  const lessons: PlanItem[][] = [];
  const missing: MissingItem[] = [];
  for (const [index, { work }] of syllabus.entries()) {
    const week = index + 1;
    let isAfterLesson = false;
    for (const { item, points } of work) {
      const named = parseLabPart(item) ? listStageItems(item) : [item];
      for (const each of named) if (!known.has(each)) missing.push({ week, item: each });
      const found = findPlanItem(known, item, locale);
      if (!found) continue;
      const isLesson = found.points === undefined;
      // As in a track, work stays with the lesson just before it when the planner spreads it.
      if (isLesson || !isAfterLesson) lessons.push([]);
      lessons.at(-1)?.push({ ...found, week, ...(points !== undefined && { points }) });
      isAfterLesson = isLesson;
    }
  }
  const notes = syllabus.flatMap(({ note }) => note ?? []);
  return { id, title, lessons, topics: syllabus.map(({ topic }) => topic), missing, notes };
}

/** The table as a syllabus. The work of a period of several weeks is in the week in which it is due. */
export function syllabusOf(
  periods: readonly PlanPeriod[],
  assignable: readonly PlanItem[],
): Syllabus {
  const suggested = new Map(assignable.map(({ item, points }) => [item, points]));
  return periods.flatMap(({ firstWeek, lastWeek, topic, rows }): SyllabusWeek[] => [
    ...Array.from({ length: lastWeek - firstWeek }, () => ({ topic: "", work: [] })),
    {
      topic,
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
