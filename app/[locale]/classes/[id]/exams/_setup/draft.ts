/** An exam while the instructor is still setting it up. */
import { examLimits, type TaskKind } from "@/lib/contract/exam";
import { hasEnoughEntries } from "@/lib/contract/exam-pools";

/** A mission or question that a pool can have. */
export interface PoolEntry {
  readonly kind: TaskKind;
  readonly id: string;
  readonly title: string;
  readonly lesson: string;
  /** Its short title, if it has one. */
  readonly lessonTitle: string;
  /** The names by which a search finds the lesson, in both languages. */
  readonly lessonNames: readonly string[];
  readonly minutes: number;
  readonly hasDiagnosis?: boolean | undefined;
  /** A mission without alternatives has one cause. */
  readonly causes?: number | undefined;
  readonly examOnly?: boolean | undefined;
  /** Whether it is a question that a lesson's quiz shows with its answer. */
  readonly isInLesson?: boolean | undefined;
  /** False if its author keeps it out of the proposed tasks. */
  readonly proposed?: boolean | undefined;
  /** Whether another exam has released its answer. */
  readonly isReleased?: boolean | undefined;
  /** Whether other work asks it, where one of the two is a problem set. */
  readonly isShared?: boolean | undefined;
  /** Whether students may have to fix a lab's reference solution, which the class may withhold. */
  readonly fixesSource?: boolean | undefined;
}

export interface ExamModule {
  readonly id: string;
  readonly title: string;
  readonly entries: readonly PoolEntry[];
}

/** A pool, and the number of its entries that each student gets. */
export interface DraftTask {
  readonly kind: TaskKind;
  /** As typed. A form that a browser has kept from release 1.1 has none, and asks one entry. */
  readonly count?: string;
  /** For each entry that is asked, as typed. */
  readonly points: string;
  readonly pool: readonly string[];
}

/** Wall-clock times in the class's zone. The section is empty for the whole class. */
export interface DraftTime {
  readonly section: string;
  readonly opens: string;
  readonly closes: string;
}

export interface ExamFormState {
  readonly title: string;
  readonly timeLimit: string;
  readonly needsRoomCode: boolean;
  readonly times: readonly DraftTime[];
  /** Only a problem set has these three, as typed. */
  readonly tries?: string | undefined;
  readonly lateDays?: string | undefined;
  readonly latePenalty?: string | undefined;
  /** Undefined while the tasks follow the selected modules. */
  readonly tasks?: readonly DraftTask[] | undefined;
}

/** A question is worth less because it can be guessed. */
const defaultPoints: Record<TaskKind, string> = { mission: "40", question: "10" };

/** The count while it is being typed, within the limits that the field enforces on saving. */
export const countAsked = ({ count }: DraftTask): number =>
  Math.min(examLimits.tasks, Math.max(1, Math.floor(Number(count)) || 1));

/** One task for each entry that a student gets. */
export const expandTasks = (tasks: readonly DraftTask[]): DraftTask[] =>
  tasks.flatMap((task) => Array.from({ length: countAsked(task) }, () => task));

/** Whether a student would get a question twice. An empty pool has its own warning. */
export const repeatsQuestions = (tasks: readonly DraftTask[]): boolean =>
  !hasEnoughEntries(expandTasks(tasks).filter(({ pool }) => pool.length > 0));

export const entriesOf = (modules: readonly ExamModule[]): PoolEntry[] =>
  modules.flatMap(({ entries }) => entries);

/** The modules that have one of these lessons, without the entries of their other lessons. */
export function narrowedTo(
  modules: readonly ExamModule[],
  lessons: ReadonlySet<string>,
): ExamModule[] {
  return modules
    .map((each) => ({ ...each, entries: each.entries.filter(({ lesson }) => lessons.has(lesson)) }))
    .filter(({ entries }) => entries.length > 0);
}

export function newTask(kind: TaskKind, entries: readonly PoolEntry[]): DraftTask {
  const pool = entries.slice(0, examLimits.pool).map(({ id }) => id);
  return { kind, points: defaultPoints[kind], pool };
}

export const isInPool = (task: DraftTask, entry: PoolEntry): boolean =>
  entry.kind === task.kind && task.pool.includes(entry.id);

/** The minutes that a student needs if they draw the longest entry of every pool. */
export function longestDraw(tasks: readonly DraftTask[], modules: readonly ExamModule[]): number {
  const entries = entriesOf(modules);
  const longest = (task: DraftTask) =>
    Math.max(0, ...entries.filter((entry) => isInPool(task, entry)).map(({ minutes }) => minutes));
  return tasks.reduce((sum, task) => sum + countAsked(task) * longest(task), 0);
}

/** The numbers of the tasks in which a student may draw a mission that does not ask for the cause. */
export function tasksWithoutDiagnosis(
  tasks: readonly DraftTask[],
  modules: readonly ExamModule[],
): number[] {
  const missionsWithoutDiagnosis = entriesOf(modules).filter(
    (it) => it.kind === "mission" && !it.hasDiagnosis,
  );
  return expandTasks(tasks).flatMap((task, index) =>
    missionsWithoutDiagnosis.some((it) => isInPool(task, it)) ? index + 1 : [],
  );
}

/** The input of the action `save-exam`. A section is left out if it lacks the time that it needs. */
export function requestOf(draft: ExamFormState, tasks: readonly DraftTask[]): object {
  const { tries, lateDays, latePenalty } = draft;
  const isProblemSet = tries !== undefined;
  return {
    title: draft.title,
    ...(isProblemSet
      ? { problemSet: { tries, lateDays, latePenalty: Number(lateDays) > 0 ? latePenalty : 100 } }
      : { timeLimit: Number(draft.timeLimit) }),
    needsRoomCode: draft.needsRoomCode,
    times: draft.times.filter(({ opens, closes }) => (isProblemSet ? closes : opens) !== ""),
    tasks: tasks.map(({ kind, count = "1", points, pool }) => ({
      kind,
      count: Number(count),
      points: Number(points),
      pool,
    })),
  };
}
