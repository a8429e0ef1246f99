/** Proposes a new exam's lessons and tasks from the work that the class was assigned. */
import { groups, least, max, sum } from "d3-array";
import { sectionKey } from "@/lib/classes/basics/sections";
import { examLimits, type TaskKind } from "@/lib/contract/exam";
import {
  type DraftTask,
  type DraftTime,
  entriesOf,
  type ExamModule,
  newTask,
  type PoolEntry,
} from "./draft";

/** An assignment of a lesson, a lab or a mission. */
export interface AssignedWork {
  /** The lesson that it teaches. "Break it" has none, because it often comes weeks later. */
  readonly lesson: string | undefined;
  readonly isMission: boolean;
  /** Empty for the whole class. */
  readonly section: string;
  /** The wall-clock time from which it counts as done. */
  readonly doneAt: string;
}

export interface Coverage {
  /**
   * The ids of the lessons that have an assignment which is done. A lesson is read before the first
   * stages of its lab, so later stages do not keep it out of a midterm.
   */
  readonly lessons: ReadonlySet<string>;
  /** Whether the class has done a mission. A class without assignments may get any kind of task. */
  readonly includesMissions: boolean;
}

const tasksWithMissions = 4;
const mostQuestionPools = 10;

function sharesStudents(section: string, other: string): boolean {
  return section === "" || other === "" || sectionKey(section) === sectionKey(other);
}

/**
 * Finds what each section has done when its exam opens. Without an opening time, all work counts.
 * @param sections those of the class's members
 */
export function findCoverage(
  assigned: readonly AssignedWork[],
  times: readonly DraftTime[],
  sections: readonly string[] = [],
): Coverage {
  const scheduled = times.filter(({ opens }) => opens !== "");
  const named = [...sections, ...assigned.map(({ section }) => section)].filter(Boolean);
  const everybody = named.length > 0 ? [...new Set(named)] : [""];
  const sittings = scheduled.flatMap((time) =>
    time.section === "" ? everybody.map((section) => ({ ...time, section })) : time,
  );

  /** Whether each section that has some of this work has done a part of it. */
  function isBegun(work: readonly AssignedWork[]): boolean {
    if (scheduled.length === 0) return true;
    const verdicts = sittings.flatMap(({ section, opens }) => {
      const own = work.filter((each) => sharesStudents(each.section, section));
      return own.length > 0 ? own.some(({ doneAt }) => doneAt <= opens) : [];
    });
    return verdicts.length > 0 && verdicts.every(Boolean);
  }

  const lessons = groups(assigned, ({ lesson }) => lesson).flatMap(([lesson, work]) =>
    lesson !== undefined && isBegun(work) ? lesson : [],
  );
  const hasDoneMission = assigned.some((work) => work.isMission && isBegun([work]));
  return { lessons: new Set(lessons), includesMissions: hasDoneMission || assigned.length === 0 };
}

/** The entries that go into a pool unless the instructor decides otherwise. */
export function suitableEntries(modules: readonly ExamModule[], kind: TaskKind): PoolEntry[] {
  const entries = entriesOf(modules)
    .filter((entry) => entry.kind === kind && entry.proposed !== false)
    .filter((entry) => !entry.fixesSource && !entry.isInLesson && !entry.isReleased);
  // A mission without a diagnosis gives all its points to a classmate's commands.
  const diagnosed = entries.filter(({ hasDiagnosis }) => hasDiagnosis);
  return diagnosed.length > 0 ? diagnosed : entries;
}

/** Splits a list into this many runs of about the same length. */
function splitEvenly<T>(items: readonly T[], count: number): T[][] {
  const startOf = (index: number) => Math.ceil((index * items.length) / count);
  return Array.from({ length: count }, (_, index) =>
    items.slice(startOf(index), startOf(index + 1)),
  );
}

function askQuestions(questions: readonly PoolEntry[], wanted: number): DraftTask[] {
  const count = Math.min(questions.length, wanted);
  return count > 0 ? [{ ...newTask("question", questions), count: String(count) }] : [];
}

/** Two missions and two questions. If there are too few of one kind, the other fills in. */
function proposeMixedTasks(
  missions: readonly PoolEntry[],
  questions: readonly PoolEntry[],
): DraftTask[] {
  const wanted = Math.max(tasksWithMissions / 2, tasksWithMissions - questions.length);
  // Missions of similar length share a pool, so that the draw is fair.
  const sorted = missions.toSorted((a, b) => a.minutes - b.minutes);
  const pools = splitEvenly(sorted, Math.min(missions.length, wanted));
  return [
    ...pools.map((pool) => newTask("mission", pool)),
    ...askQuestions(questions, tasksWithMissions - pools.length),
  ];
}

const longestOf = (entries: readonly PoolEntry[]): number =>
  max(entries, ({ minutes }) => minutes) ?? 0;

/** Asks one question of each pool, and then more in turn until the time or the questions run out. */
function fillTime(pools: readonly PoolEntry[][], timeLimit: number): DraftTask[] {
  const plans = pools.map((pool) => ({ pool, minutes: longestOf(pool), count: 1 }));

  for (let asked = plans.length; asked < examLimits.tasks; asked++) {
    const minutesLeft = timeLimit - sum(plans, ({ count, minutes }) => count * minutes);
    const open = plans.filter(
      ({ pool, count, minutes }) => count < pool.length && minutes <= minutesLeft,
    );
    const next = least(open, ({ count }) => count);
    if (!next) break;
    next.count++;
  }
  return plans.flatMap(({ pool, count }) => askQuestions(pool, count));
}

/**
 * Gives each lesson a pool, so that every student is asked about it. If there are more lessons than
 * pools, neighbors share one.
 */
function proposeQuestions(modules: readonly ExamModule[], timeLimit: number): DraftTask[] {
  const byLesson = groups(suitableEntries(modules, "question"), ({ lesson }) => lesson);
  const lessons = byLesson.map(([, questions]) => questions);
  if (lessons.length === 0) return [];

  const fitting = Math.max(1, Math.floor(timeLimit / longestOf(lessons.flat())));
  const pools = splitEvenly(lessons, Math.min(lessons.length, mostQuestionPools, fitting));
  return fillTime(
    pools.map((pool) => pool.flat()),
    timeLimit,
  );
}

export function proposeTasks(
  modules: readonly ExamModule[],
  includesMissions: boolean,
  timeLimit: number,
): DraftTask[] {
  const missions = includesMissions ? suitableEntries(modules, "mission") : [];
  if (missions.length === 0) return proposeQuestions(modules, timeLimit);
  return proposeMixedTasks(missions, suitableEntries(modules, "question"));
}
