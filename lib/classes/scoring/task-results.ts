/** Computes one student's results in an exam's tasks from their stored work. */
import { splitOptions } from "@/lib/contract/chosen-options";
import type { TaskResult, TaskState } from "@/lib/contract/exam";
import type { Solution } from "@/lib/contract/generated-question";
import { scoreMission } from "@/lib/contract/mission-score";
import { isPastDue } from "../basics/time";
import type { Task } from "../model/exam";
import type { Run } from "./mission-runs";

/** The question or mission that a student got for one task, with their answer. */
export interface Draw {
  readonly id: string;
  readonly taskId: string | null;
  readonly source: string;
  /** The key of a question, after any repair. */
  readonly key: Pick<Solution, "answer" | "acceptsAny"> | undefined;
  readonly answer: string | null;
  /** An answer that arrived after the student's time, and the time of its arrival. */
  readonly lateAnswer: string | null;
  readonly lateAt: Date | null;
  /** The score that an instructor has set, in hundredths of a point. */
  readonly hundredths: number | null;
}

export interface Deadline {
  readonly dueAt: number;
  /** The instructor has accepted the work that had arrived by then. */
  readonly acceptedUntil: Date | null;
}

interface LateRule extends Deadline {
  /**
   * All late work puts the score on hold until an instructor decides. If only better work did, as in
   * exams from before release 1.1, the hold would tell the student that their answer is right.
   */
  readonly holdsAllLateWork: boolean;
}

type Earned = Pick<
  TaskResult,
  "state" | "share" | "shareWithLateWork" | "runId" | "answer" | "lateAnswer" | "missionScore"
>;

export const isInTime = (receivedAt: number, { dueAt, acceptedUntil }: Deadline): boolean =>
  !isPastDue(receivedAt, dueAt) || receivedAt <= Number(acceptedUntil ?? 0);

/** A question with several right options needs exactly those, unless it allows only one choice. */
function isRight(answer: string | null, key: Draw["key"]): boolean {
  if (answer === null || key === undefined) return false;
  return key.acceptsAny ? splitOptions(key.answer).includes(answer) : answer === key.answer;
}

function scoreQuestion(draw: Draw, deadline: LateRule): Earned {
  const latest = draw.lateAnswer ?? draw.answer;
  const answer = draw.lateAt && isInTime(draw.lateAt.getTime(), deadline) ? latest : draw.answer;
  const earned: Earned = {
    share: Number(isRight(answer, draw.key)),
    shareWithLateWork: Number(isRight(latest, draw.key)),
    answer: answer ?? undefined,
    state: answer ? "graded" : "unanswered",
  };
  if (deadline.holdsAllLateWork ? latest !== answer : earned.shareWithLateWork > earned.share)
    return { ...earned, state: "offline", lateAnswer: latest ?? undefined };
  return earned;
}

const scoreOfRuns = (runs: readonly Run[]) =>
  scoreMission(runs.flatMap(({ result }) => result ?? []));

/** Scores a mission from the student's runs, and picks the run that the staff should watch. */
function scoreRuns(all: readonly Run[], deadline: LateRule, now: number): Earned {
  const runs = all.toSorted((a, b) => a.playedAt - b.playedAt);
  const inTime = runs.filter(({ receivedAt }) => isInTime(receivedAt, deadline));
  const missionScore = scoreOfRuns(inTime);
  const { share } = missionScore;
  const shareWithLateWork = scoreOfRuns(runs).share;
  const unverified = runs.findLast((run) => run.state === "unverified");
  const hasOpenEnded = runs.some(({ isOpenEnded }) => isOpenEnded);

  let state: TaskState = "graded";
  if (runs.length === 0) state = "unanswered";
  else if (hasOpenEnded && !isPastDue(now, deadline.dueAt)) state = "open";
  else if (hasOpenEnded || runs.some((run) => run.state === "verifying")) state = "verifying";
  else if (unverified && share < 1) state = "unverified";
  else if (deadline.holdsAllLateWork ? inTime.length < runs.length : shareWithLateWork > share)
    state = "offline";

  const candidates = state === "offline" ? runs.filter((run) => !inTime.includes(run)) : inTime;
  const best = candidates.findLast((run) => run.state === "passed") ?? candidates.at(-1);
  const shown = state === "unverified" ? unverified : (best ?? runs.at(-1));
  return { state, share, shareWithLateWork, runId: shown?.id, missionScore };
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
    if (draw.hundredths === null)
      return correction === "full-credit" ? withDecidedShare(result, 1) : result;
    // The points of a single mission may have been lowered since.
    return {
      ...withDecidedShare(result, Math.min(1, draw.hundredths / Math.max(1, 100 * points))),
      isSet: true,
    };
  });
}
