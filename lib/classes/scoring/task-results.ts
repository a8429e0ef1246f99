/**
 * Computes one student's results in an exam's tasks from their stored work. A task is a question or
 * a mission, and a run is one attempt at a mission. A share is the fraction of a task's points that
 * the student has earned, from 0 to 1.
 */
import type { TaskResult, TaskState } from "@/lib/contract/exam";
import { type AnswerKey, isRightAnswer, isSameAnswer } from "@/lib/contract/marking";
import { scoreMission } from "@/lib/contract/mission-score";
import { isPastDue } from "../basics/time";
import type { Task } from "../model/exam";
import type { Run } from "./mission-runs";
import { type Answers, type HomeworkTerms, scoreTries } from "./problem-set-answers";

/** The question or mission that a student got for one task, with their answer. */
export interface Draw extends Answers {
  readonly id: string;
  readonly taskId: string | null;
  readonly source: string;
  /** A question's right answer, with any correction by an instructor. A damaged row has none. */
  readonly key: AnswerKey | undefined;
  /** When `lateAnswer` arrived. */
  readonly lateAt: Date | null;
  /** The score that an instructor has set, in hundredths of a point. */
  readonly hundredths: number | null;
}

export interface Deadline {
  readonly dueAt: number;
  /** If set, an instructor has accepted the late work that arrived up to this time. */
  readonly acceptedUntil: Date | null;
  /** Set for a problem set. */
  readonly homework?: HomeworkTerms | undefined;
}

interface LateRule extends Deadline {
  /**
   * If true, any late work asks for an instructor's decision. If false, as in
   * exams from before release 1.1, only late work that would raise the score does. That rule has a
   * drawback: the hold itself tells the student that their late answer is right.
   */
  readonly holdsAllLateWork: boolean;
}

type Earned = Pick<
  TaskResult,
  | "state"
  | "share"
  | "shareWithLateWork"
  | "runId"
  | "answer"
  | "lateAnswer"
  | "missionScore"
  | "tries"
>;

/** Whether work arrived by the due time, or is late work that an instructor has accepted. */
export function isInTime(receivedAt: number, { dueAt, acceptedUntil }: Deadline): boolean {
  if (!isPastDue(receivedAt, dueAt)) return true;
  return acceptedUntil !== null && receivedAt <= acceptedUntil.getTime();
}

/** The work that arrived after the deadline, and that no instructor has accepted. */
interface LateWork {
  readonly exists: boolean;
  readonly wouldRaiseScore: boolean;
}

/**
 * Whether an instructor has to decide about late work. The task's state is then `offline`.
 */
function needsReview(lateWork: LateWork, { holdsAllLateWork }: LateRule): boolean {
  if (holdsAllLateWork) return lateWork.exists;
  return lateWork.wouldRaiseScore;
}

function scoreQuestion(draw: Draw, deadline: LateRule): Earned {
  if (!draw.key) return { state: "unverified", share: 0, shareWithLateWork: 0 };
  const latestAnswer = draw.lateAnswer ?? draw.answer;
  const countsLateAnswer = draw.lateAt !== null && isInTime(draw.lateAt.getTime(), deadline);
  if (deadline.homework) return scoreTries(draw, draw.key, deadline.homework, countsLateAnswer);

  const answer = countsLateAnswer ? latestAnswer : draw.answer;
  const share = isRightAnswer(draw.key, answer) ? 1 : 0;
  const shareWithLateWork = isRightAnswer(draw.key, latestAnswer) ? 1 : 0;
  const isAnswered = answer !== null && answer !== "";
  const earned: Earned = {
    share,
    shareWithLateWork,
    answer: answer ?? undefined,
    state: isAnswered ? "graded" : "unanswered",
  };
  const lateWork = {
    exists: !isSameAnswer(draw.key, latestAnswer, answer),
    wouldRaiseScore: shareWithLateWork > share,
  };
  if (!needsReview(lateWork, deadline)) return earned;
  return { ...earned, state: "offline", lateAnswer: latestAnswer ?? undefined };
}

const scoreOfRuns = (runs: readonly Run[]) =>
  scoreMission(runs.flatMap(({ result }) => result ?? []));

/** Scores a mission from the student's runs. */
function scoreRuns(unsorted: readonly Run[], deadline: LateRule, now: number): Earned {
  const runs = unsorted.toSorted((a, b) => a.playedAt - b.playedAt);
  const inTime = runs.filter(({ receivedAt }) => isInTime(receivedAt, deadline));
  const missionScore = scoreOfRuns(inTime);
  const { share } = missionScore;
  const shareWithLateWork = scoreOfRuns(runs).share;
  const lateWork = {
    exists: inTime.length < runs.length,
    wouldRaiseScore: shareWithLateWork > share,
  };
  const state = decideMissionState(runs, share, lateWork, deadline, now);
  const shown = pickRunToWatch(state, runs, inTime);
  return { state, share, shareWithLateWork, runId: shown?.id, missionScore };
}

function decideMissionState(
  runs: readonly Run[],
  share: number,
  lateWork: LateWork,
  deadline: LateRule,
  now: number,
): TaskState {
  if (runs.length === 0) return "unanswered";
  // The server replays a run that the student has not completed only once their time is over.
  const hasOpenEndedRun = runs.some(({ isOpenEnded }) => isOpenEnded);
  if (hasOpenEndedRun) return isPastDue(now, deadline.dueAt) ? "verifying" : "open";
  if (runs.some(({ state }) => state === "verifying")) return "verifying";
  // A run that the site failed to replay matters only if it could still raise the score.
  const hasUnverifiedRun = runs.some(({ state }) => state === "unverified");
  if (hasUnverifiedRun && share < 1) return "unverified";
  return needsReview(lateWork, deadline) ? "offline" : "graded";
}

/**
 * The run that the staff should watch: one that they must decide about, or else one that counts.
 */
function pickRunToWatch(
  state: TaskState,
  runs: readonly Run[],
  inTime: readonly Run[],
): Run | undefined {
  if (state === "unverified") return runs.findLast((run) => run.state === "unverified");
  const late = runs.filter((run) => !inTime.includes(run));
  const candidates = state === "offline" ? late : inTime;
  const lastPassed = candidates.findLast((run) => run.state === "passed");
  return lastPassed ?? candidates.at(-1) ?? runs.at(-1);
}

/** Replaces the earned share with one that an instructor has decided. */
function withDecidedShare(result: TaskResult, share: number): TaskResult {
  return { ...result, state: "graded", share, shareWithLateWork: share };
}

/** @param runs the student's runs in this exam, of any sitting */
export function computeTaskResults(
  tasks: readonly Task[],
  draws: readonly Draw[],
  runs: readonly Run[],
  deadline: LateRule,
  now: number,
): TaskResult[] {
  const drawsByTask = new Map(draws.map((draw) => [draw.taskId, draw]));
  return tasks.map(({ id: taskId, kind, points, isDropped, repairs }): TaskResult => {
    const draw = drawsByTask.get(taskId);
    const task = { taskId, kind, points, isDropped, source: draw?.source ?? "" };
    if (!draw) return { ...task, state: "unanswered", share: 0, shareWithLateWork: 0 };
    const ofTask = runs.filter(({ drawId }) => drawId === draw.id);
    const earned =
      kind === "question" ? scoreQuestion(draw, deadline) : scoreRuns(ofTask, deadline, now);
    const correction = repairs.get(draw.source)?.correction;
    // Spreading two objects is much slower, and this runs for every answer of a class.
    const result = Object.assign(task, earned, { correction });
    if (draw.hundredths !== null) {
      const setShare = shareOfSetScore(draw.hundredths, points);
      return { ...withDecidedShare(result, setShare), isSet: true };
    }
    return correction === "full-credit" ? withDecidedShare(result, 1) : result;
  });
}

/** The share of a task's points that an instructor's score amounts to. */
function shareOfSetScore(hundredths: number, points: number): number {
  // A task without points must not lead to a division by zero.
  const fullHundredths = Math.max(1, 100 * points);
  // In an exam of a single mission, the points may have been lowered since the score was set.
  return Math.min(1, hundredths / fullHundredths);
}
