/** Gives each period of a plan a problem set, with the questions of the lessons that begin in it. */
import { sum } from "d3-array";
import { labItem, labOf } from "@/lib/classes/model/item";
import { examLimits } from "@/lib/contract/exam";
import { askAll } from "../exams/_setup/set-proposal";
import { datesOf, type PlanPeriod, type RowEdit, type Settings } from "./draft";
import type { SectionPlan } from "./sections";

export interface LessonQuestions {
  /** The items of the lesson, its whole labs and its missions. */
  readonly items: readonly string[];
  readonly questions: readonly {
    readonly id: string;
    readonly minutes: number;
    readonly isInLesson?: boolean | undefined;
    readonly examOnly?: boolean | undefined;
  }[];
}

export interface WeeklySet extends Pick<LessonQuestions, "questions"> {
  /** Its key among the instructor's edits. */
  readonly item: string;
  readonly period: number;
  readonly minutes: number;
  readonly points: number;
  readonly skipped: boolean;
}

/** A part of a lab stands for the whole lab. */
function toWholeItem(item: string): string {
  const lab = labOf(item);
  return lab === undefined ? item : labItem(lab);
}

/** @param setWeeks a syllabus's weeks with a problem set. Without them, every period gets one */
export function planWeeklySets(
  periods: readonly PlanPeriod[],
  lessons: readonly LessonQuestions[],
  edits: Readonly<Record<string, RowEdit>>,
  setWeeks?: readonly number[],
): WeeklySet[] {
  const firstPeriods = lessons.map(({ items }) =>
    periods.findIndex(({ rows }) =>
      rows.some(({ item, skipped }) => !skipped && items.includes(toWholeItem(item))),
    ),
  );
  return periods.flatMap(({ firstWeek, lastWeek }, period) => {
    const begun = lessons.filter((_, index) => firstPeriods[index] === period);
    const questions = begun.flatMap((lesson) => lesson.questions).slice(0, examLimits.tasks);
    if (questions.length === 0) return [];

    const item = `problem-set ${firstWeek}`;
    const minutes = sum(questions, (question) => question.minutes);
    const isPlanned = setWeeks?.some((week) => firstWeek <= week && week <= lastWeek) ?? true;
    const skipped = edits[item]?.skipped ?? !isPlanned;
    return { item, period, questions, minutes, points: questions.length, skipped };
  });
}

/** Without a penalty, late answers would cost nothing, and yet keep the solutions hidden. */
export const penaltyOfSets = ({ latePenalty }: Settings): number => Number(latePenalty) || 100;

/** The field `problemSets` of the action `assign-many`. */
export function problemSetsOf(
  sets: readonly WeeklySet[],
  plans: readonly SectionPlan[],
  settings: Settings,
  nameSet: (period: PlanPeriod) => string,
): object[] {
  return sets
    .filter(({ skipped }) => !skipped)
    .map(({ period, questions }) => ({
      title: nameSet(plans[0]!.periods[period]!),
      problemSet: { latePenalty: penaltyOfSets(settings) },
      tasks: [askAll(questions)],
      times: plans.map(({ schedule, periods }) => {
        const { opens, due } = datesOf(periods[period]!, { ...settings, ...schedule });
        return { section: schedule.section, opens, closes: due };
      }),
    }));
}
