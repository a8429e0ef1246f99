/** Derives the state that an exam's page shows from the server's replies and the browser's unsent work. */
import type {
  ExamResults,
  ExamStanding,
  PaperTask,
  QuestionTries,
  SittingPhase,
} from "@/lib/contract/exam";
import { answerProblem, isSameAnswer } from "@/lib/contract/marking";
import type { Refusal } from "../assigned/services";
import type { MissionWork, TaskProgress } from "./mission-work";
import type { UnsentWork } from "./unsent-work";

export interface SittingState {
  readonly standing?: ExamStanding | undefined;
  /** The standing's phase, corrected by the time that has passed since. */
  readonly phase?: SittingPhase | undefined;
  /** On the server's clock. */
  readonly now: number;
  /** A task stays in this list if it is dropped while the page is open. */
  readonly tasks?: readonly PaperTask[] | undefined;
  /** The chosen options by task id, with those that are unsent. */
  readonly answers: Readonly<Record<string, string>>;
  readonly progress: Readonly<Record<string, TaskProgress>>;
  readonly results?: ExamResults | undefined;
  /** The results are out, but are fetched only if the student asks for them. */
  readonly offersResults?: boolean;
  /** Whether the browser has commands or answers that the server lacks. */
  readonly hasUnsent: boolean;
  readonly isOffline: boolean;
  /** The browser's storage is full or blocked, so unsent work would not survive a reload. */
  readonly isStorageUnavailable: boolean;
  readonly refusal?: Refusal | undefined;
  /** Whether leaving the page could lose work, or keep the student from continuing. */
  readonly shouldStayOpen: boolean;
}

/** The page's data about one sitting. A make-up or another trial replaces all of it. */
export interface Sitting {
  readonly id: string;
  readonly unsent: UnsentWork;
  /** By task id. */
  readonly missions: Map<string, MissionWork>;
  tasks?: readonly PaperTask[];
  /** The ids of the tasks in the latest paper. */
  countedIds?: readonly string[];
  /** Whether a task has been dropped or restored since that paper. */
  isPaperStale?: boolean;
  results?: ExamResults | undefined;
  wantsResults?: boolean;
  /** The reason why the server will never accept the last answers. */
  refusal?: Refusal | undefined;
}

export const listMissions = (sitting: Sitting | undefined): MissionWork[] => [
  ...(sitting?.missions.values() ?? []),
];

/** Whether the browser has answers or runs that the server lacks and may still accept. */
export function hasPendingWork(sitting: Sitting | undefined): boolean {
  const hasAnswers = Boolean(sitting?.unsent.answers.length);
  return hasAnswers || listMissions(sitting).some(({ isPending }) => isPending);
}

/** A student who has left a problem set's questions open may want an extension, and not the answers. */
export function offersResults(
  standing: ExamStanding | undefined,
  sitting: Sitting | undefined,
): boolean {
  if (!standing?.hasReview || sitting?.wantsResults) return false;
  const { problemSet, answers, taskCount, kind } = standing;
  if (!problemSet || problemSet.hasSeenSolutions || kind === "trial") return false;
  return Object.values(answers).filter(Boolean).length < taskCount;
}

function progressOfAnswer(
  task: PaperTask,
  answer: string | undefined,
  tries: QuestionTries | undefined,
): TaskProgress {
  if (tries?.isSolved) return "done";
  if (!answer) return "untouched";
  if (task.kind !== "question") return "done";

  const isChecked = tries?.checked.some((each) => isSameAnswer(task.question, each, answer));
  return isChecked || answerProblem(task.question, answer) ? "unfinished" : "done";
}

function phaseAt({ phase, opensAt, endsAt = Infinity }: ExamStanding, now: number): SittingPhase {
  if (phase === "waiting" && now >= opensAt) return "ready";
  return phase === "running" && now >= endsAt ? "ended" : phase;
}

function listProgress(
  { tasks = [], countedIds, missions }: Sitting,
  answers: SittingState["answers"],
  standing: ExamStanding | undefined,
): SittingState["progress"] {
  const tries = standing?.problemSet?.questions ?? {};
  const progress: Record<string, TaskProgress> = {};
  for (const task of tasks) {
    const { id } = task;
    progress[id] = countedIds?.includes(id)
      ? (missions.get(id)?.progress ?? progressOfAnswer(task, answers[id], tries[id]))
      : "dropped";
  }
  return progress;
}

interface Connection extends Pick<SittingState, "standing" | "now" | "isOffline" | "refusal"> {
  /** Only a practice exam has it. See `ExamServer.isInMemory`. */
  readonly isInMemory: boolean | undefined;
}

export function describeSitting(
  sitting: Sitting | undefined,
  { standing, now, isOffline, refusal, isInMemory }: Connection,
): SittingState {
  const unsentAnswers = sitting?.unsent.answers ?? [];
  const answers: Record<string, string> = { ...standing?.answers };
  for (const { taskId, option } of unsentAnswers) answers[taskId] = option;
  const unsentRuns = listMissions(sitting)
    .filter(({ hasUnsentInput }) => hasUnsentInput)
    .map(({ autosave }) => autosave.state());
  const phase = standing && phaseAt(standing, now);
  const isReloadUnsafe = isInMemory ?? isOffline;

  return {
    standing,
    phase,
    now,
    tasks: sitting?.tasks,
    answers,
    progress: sitting ? listProgress(sitting, answers, standing) : {},
    results: standing?.hasReview ? sitting?.results : undefined,
    offersResults: offersResults(standing, sitting),
    hasUnsent: unsentAnswers.length + unsentRuns.length > 0,
    isOffline: isOffline || unsentRuns.some((run) => run.isOffline),
    isStorageUnavailable:
      isInMemory ??
      (sitting?.unsent.isStorageUnavailable === true ||
        unsentRuns.some(({ isStorageUnavailable }) => isStorageUnavailable)),
    refusal: refusal ?? sitting?.refusal ?? unsentRuns.find((run) => run.refusal)?.refusal,
    shouldStayOpen: hasPendingWork(sitting) || (phase === "running" && isReloadUnsafe),
  };
}
