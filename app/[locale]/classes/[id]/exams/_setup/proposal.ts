/** Proposes a new exam's lessons and tasks from the work that the class was assigned. */
import { groups } from "d3-array";
import { sectionKey } from "@/lib/classes/basics/sections";
import type { TaskKind } from "@/lib/contract/exam";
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
   * The ids of the lessons whose assignments are all done. A term rarely finishes a module before
   * it starts the next, so whole modules would leave a midterm almost empty.
   */
  readonly lessons: ReadonlySet<string>;
  /** Whether the class has done a mission. A class without assignments may get any kind of task. */
  readonly includesMissions: boolean;
}

const tasksWithMissions = 4;
const tasksWithoutMissions = 10;

function sharesStudents(work: AssignedWork, time: DraftTime): boolean {
  if (work.section === "" || time.section === "") return true;
  return sectionKey(work.section) === sectionKey(time.section);
}

/** Finds what each section has done when its exam opens. Without an opening time, all work counts. */
export function findCoverage(
  assigned: readonly AssignedWork[],
  times: readonly DraftTime[],
): Coverage {
  const scheduled = times.filter(({ opens }) => opens !== "");
  const listTimes = (work: AssignedWork) => scheduled.filter((time) => sharesStudents(work, time));
  const isDone = (work: AssignedWork) => listTimes(work).every(({ opens }) => work.doneAt <= opens);
  const relevant = assigned.filter((work) => scheduled.length === 0 || listTimes(work).length > 0);
  const lessons = groups(relevant, ({ lesson }) => lesson).flatMap(([lesson, work]) =>
    lesson !== undefined && work.every(isDone) ? lesson : [],
  );
  const hasDoneMission = relevant.some((work) => work.isMission && isDone(work));
  return { lessons: new Set(lessons), includesMissions: hasDoneMission || assigned.length === 0 };
}

/** The entries that go into a pool unless the instructor decides otherwise. */
export function suitableEntries(modules: readonly ExamModule[], kind: TaskKind): PoolEntry[] {
  const entries = entriesOf(modules).filter(
    (entry) => entry.kind === kind && !entry.fixesSource && !entry.isInLesson && !entry.isReleased,
  );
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

/**
 * Gives each lesson a pool, so that every student is asked about it. If there are more lessons than
 * tasks, neighbors share one. A lesson uses its quiz only if it has no question that is less known.
 */
function proposeQuestions(modules: readonly ExamModule[]): DraftTask[] {
  const suitable = new Set(suitableEntries(modules, "question"));
  const lessons = groups(entriesOf(modules), ({ lesson }) => lesson)
    .map(([, entries]) => {
      const preferred = entries.filter((entry) => suitable.has(entry));
      return preferred.length > 0 ? preferred : entries.filter(({ isInLesson }) => isInLesson);
    })
    .filter((questions) => questions.length > 0);
  const pools = splitEvenly(lessons, Math.min(lessons.length, tasksWithoutMissions));
  const countPerPool = Math.floor(tasksWithoutMissions / pools.length);
  return pools.flatMap((pool) => askQuestions(pool.flat(), countPerPool));
}

export function proposeTasks(
  modules: readonly ExamModule[],
  includesMissions: boolean,
): DraftTask[] {
  const missions = includesMissions ? suitableEntries(modules, "mission") : [];
  if (missions.length === 0) return proposeQuestions(modules);
  return proposeMixedTasks(missions, suitableEntries(modules, "question"));
}
