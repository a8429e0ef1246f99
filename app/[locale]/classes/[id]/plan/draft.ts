/** The planner's table: computed from its settings, with the instructor's edits on top. */
import { type Period, periodsOf, spread } from "@/lib/classes/basics/schedule";
import { parseItem } from "@/lib/classes/model/item";
import type { TermsFields } from "@/lib/classes/model/terms-form";
import { proposedLatePenalty } from "@/lib/contract/late-rule";
import type { TrackEnding } from "@/lib/contract/track";
import { balance, type PlacedItem } from "./balance";
import type { PlanCourse, PlanItem } from "./plan-items";

export const isMission = (item: string): boolean => parseItem(item).kind === "mission";

/** A module, a track or a syllabus. */
export interface PlanModule {
  readonly id: string;
  readonly title: string;
  /** Each lesson followed by its labs and missions. They share a week where they fit. */
  readonly lessons: readonly (readonly PlanItem[])[];
  /** For a track: the page that follows its last step. */
  readonly ending?: TrackEnding | undefined;
}

/** As the form's fields have them. */
export interface Settings {
  readonly start: string;
  readonly weeks: string;
  readonly every: string;
  readonly weekday: string;
  readonly time: string;
  readonly opensWeekly: string;
  readonly partialCredit: string;
  readonly latePenalty: string;
  readonly withholdReference: string;
  readonly section: string;
}

/** The settings of a new plan: twelve weeks, with work due every Sunday night. */
export function createSettings(start: string): Settings {
  return {
    start,
    weeks: "12",
    every: "1",
    weekday: "0",
    time: "23:59",
    opensWeekly: "false",
    partialCredit: "true",
    latePenalty: String(proposedLatePenalty),
    withholdReference: "true",
    section: "",
  };
}

export interface RowEdit {
  readonly period?: number;
  readonly points?: string;
  readonly skipped?: boolean;
}

export interface PlanRow extends Omit<PlanItem, "points">, RowEdit {
  readonly period: number;
}

export interface PlanPeriod extends Period {
  /** The due date that the rhythm gives, before any edit. */
  readonly usualDue: string;
  /** Empty unless the plan follows a syllabus. */
  readonly topic: string;
  readonly rows: readonly PlanRow[];
}

export const maxWeeks = 52;

/** The work to plan. */
export interface PlanWork extends Pick<PlanModule, "lessons"> {
  /** One for each week of a syllabus. A term of that length keeps the syllabus's weeks. */
  readonly topics?: readonly string[] | undefined;
  /** With it, labs are divided at their stages. A syllabus has none, and keeps its assignments. */
  readonly course?: PlanCourse | undefined;
}

/** @param dueDates the instructor's own, by the date that they replace */
export function draftOf(
  { lessons, topics = [], course }: PlanWork,
  settings: Settings,
  edits: Readonly<Record<string, RowEdit>>,
  dueDates: Readonly<Record<string, string>>,
): PlanPeriod[] {
  const weeks = Math.min(maxWeeks, Math.max(1, Math.floor(Number(settings.weeks))));
  const every = Number(settings.every);
  const weekday = Number(settings.weekday);
  const periods = periodsOf({ start: settings.start, weeks, every, weekday });
  const followsSyllabus = topics.length === weeks;

  function placeWork(): PlacedItem[] {
    if (followsSyllabus) {
      return lessons
        .flat()
        .map((each) => ({ ...each, period: Math.floor(((each.week ?? 1) - 1) / every) }));
    }
    if (!course) return spreadLessons(lessons, periods.length);
    return balance(lessons, course, {
      periods: periods.length,
      keptWhole: Object.keys(edits),
      withholdsReferences: settings.withholdReference === "true",
    });
  }

  const topicOf = ({ firstWeek, lastWeek }: Period) =>
    topics
      .slice(firstWeek - 1, lastWeek)
      .filter(Boolean)
      .join(" · ");
  const rows = placeWork().map((each): PlanRow => {
    const edit = edits[each.item];
    const period = Math.min(edit?.period ?? each.period, periods.length - 1);
    return { ...each, points: each.points?.toString(), ...edit, period };
  });

  return periods.map((period, index) => ({
    ...period,
    usualDue: period.due,
    topic: followsSyllabus ? topicOf(period) : "",
    due: dueDates[period.due] ?? period.due,
    rows: rows.filter((row) => row.period === index),
  }));
}

function spreadLessons(lessons: PlanModule["lessons"], periods: number): PlacedItem[] {
  const periodByLesson = spread(lessons.map(totalsOf), periods);
  return lessons.flatMap((items, index) =>
    items.map((each) => ({ ...each, period: periodByLesson[index]! })),
  );
}

export function totalsOf(
  rows: readonly { minutes: number; points?: string | number; skipped?: boolean }[],
): { minutes: number; points: number } {
  const included = rows.filter(({ skipped }) => !skipped);
  return {
    minutes: included.reduce((sum, { minutes }) => sum + minutes, 0),
    points: included.reduce((sum, { points }) => sum + Number(points ?? 0), 0),
  };
}

/** Rounds to a tenth of an hour. */
export const toHours = (minutes: number): number => Math.round(minutes / 6) / 10;

type NewAssignment = TermsFields & Record<"item" | "section", string>;

/** When a period's work opens and is due, on the class's wall clock. */
export function datesOf(
  { start, due }: Period,
  { time, opensWeekly }: Settings,
): Record<"opens" | "due", string> {
  // Not midnight, which some time zones skip when their clocks change.
  return { opens: opensWeekly === "true" ? `${start}T06:00` : "", due: `${due}T${time}` };
}

/** The input of the action `assign-many`. */
export function assignmentsOf(periods: readonly PlanPeriod[], settings: Settings): NewAssignment[] {
  const { partialCredit, latePenalty, withholdReference, section } = settings;
  return periods.flatMap((period) =>
    period.rows
      .filter(({ skipped }) => !skipped)
      .map(({ item, points }) => ({
        item,
        section,
        points,
        partialCredit,
        latePenalty,
        withholdReference,
        timeLimit: undefined,
        ...datesOf(period, settings),
      })),
  );
}
