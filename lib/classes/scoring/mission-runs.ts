/**
 * Loads the state of each run, which is an attempt at an assigned mission. The server grades a run
 * by replaying its recording: when the browser reports it as complete, or else in a final replay
 * after the due date.
 */
import { group } from "d3-array";
import type { RunState } from "@/lib/contract/assigned-mission";
import type { MissionResult } from "@/lib/contract/mission-score";
import { isPastDue } from "../basics/time";
import type { ClassSite } from "../model/access";
import { type KeptWorkOwner, loadKeptWork } from "./kept-work";
import type { Work } from "./result";
import type { Attempt } from "./summary";
import { readGradeCaches } from "./grade-cache";

export interface Run {
  readonly id: string;
  /** The id that the browser gave the run, before the server had stored it. */
  readonly key: string;
  readonly assignmentId: string;
  readonly memberId: string;
  readonly drawId: string;
  readonly startedAt: number;
  /** The time of its last input, according to the browser. */
  readonly playedAt: number;
  /** When its last input reached the server. */
  readonly receivedAt: number;
  readonly state: RunState;
  /** The outcome of the server's replay, whether or not that passed. */
  readonly result: MissionResult | undefined;
  /** The browser has not reported it as complete, and it has had no final replay. */
  readonly isOpenEnded: boolean;
}

interface Deadline {
  /** The student's own due date. */
  readonly dueAt: number | null;
  readonly isExam: boolean;
}

/**
 * Whether it is time for the final replay of a run that the browser never reported as complete.
 * That replay happens after the due date. Homework that was continued after the due date gets none,
 * because the student may still be working on it and can finish it late.
 */
export function needsFinalReplay(
  receivedAt: number,
  { dueAt, isExam }: Deadline,
  now: number,
): boolean {
  if (!isPastDue(now, dueAt)) return false;
  const wasInTime = !isPastDue(receivedAt, dueAt);
  return isExam || wasInTime;
}

/**
 * Whether the replay hit a limit on time, memory or output. The browser completed the same run
 * within those limits, so this counts as the site's failure and not as the student's.
 */
const ranOutOfResources = ({ stop }: Attempt): boolean =>
  stop === "too-slow" || stop === "out-of-memory" || stop === "too-much-output";

interface Submission {
  readonly id: string;
  readonly userId: string;
  readonly status: string;
}

/** The outcome of one replay of a run. */
type Replay = Pick<Run, "state" | "result">;

/**
 * @param attempt the submission's verified grade. It is undefined if the submission is not graded
 * yet, or has no verdict that the server signed
 */
function stateOf(submission: Submission, attempt: Attempt | undefined): RunState {
  if (!attempt) return submission.status === "done" ? "unverified" : "verifying";
  if (attempt.passed) return "passed";
  return ranOutOfResources(attempt) ? "unverified" : "failed";
}

/** A run can have two replays: the one that the browser asked for, and the server's final one. */
function chooseReplay(reported: Replay | undefined, final: Replay | undefined): Replay {
  if (final?.state === "passed") return final;
  if (reported) return reported;
  if (!final) return { state: "unfinished", result: undefined };
  // A final replay that fails only shows that the student did not finish.
  return final.state === "failed" ? { ...final, state: "unfinished" } : final;
}

/**
 * Returns these students' runs by member id and then by assignment id, in the order of their last
 * input. The caller has checked access.
 */
export async function loadRuns(
  site: ClassSite,
  students: readonly KeptWorkOwner[],
): Promise<Map<string, Map<string, Run[]>>> {
  const submissionFields = { select: { id: true, userId: true, status: true } } as const;
  const rows = await site.db.missionRun.findMany({
    where: { draw: { memberId: { in: students.map(({ id }) => id) } } },
    omit: { recording: true, sources: true },
    include: {
      draw: { select: { assignmentId: true, memberId: true } },
      submission: submissionFields,
      finalReplay: { select: { submission: submissionFields } },
    },
    orderBy: [{ receivedAt: "asc" }, { id: "asc" }],
  });
  const submissions = rows.flatMap((row) => row.submission ?? row.finalReplay?.submission ?? []);
  const userIds = new Set(submissions.map(({ userId }) => userId));
  const caches = await readGradeCaches(site, [...userIds], "attempts");

  function readReplay(submission: Submission | null | undefined): Replay | undefined {
    if (!submission) return undefined;
    if (site.disregardedGrades?.has(submission.id))
      return { state: "verifying", result: undefined };
    const attempt = caches.get(submission.userId)?.find(({ id }) => id === submission.id);
    return { state: stateOf(submission, attempt), result: attempt?.missionResult };
  }

  const runs = rows.map(({ id, key, draw, submission, ...row }): Run => {
    const reported = readReplay(submission);
    const final = readReplay(row.finalReplay?.submission);
    const { state, result } = chooseReplay(reported, final);
    return {
      id,
      key,
      ...draw,
      drawId: row.drawId,
      startedAt: row.createdAt.getTime(),
      playedAt: row.playedAt.getTime(),
      receivedAt: row.receivedAt.getTime(),
      state,
      result,
      isOpenEnded: !submission && !row.finalReplay,
    };
  });
  const keptRuns = [...(await loadKeptWork(site, students))].flatMap(([memberId, kept]) =>
    kept.flatMap((work) => work.runs.map((run) => ({ ...run, memberId }))),
  );
  return group(
    [...keptRuns, ...runs],
    ({ memberId }) => memberId,
    ({ assignmentId }) => assignmentId,
  );
}

/**
 * Presents one student's runs like the attempts at a lab, so that the same rules can score them.
 */
export function missionWork(
  runs: readonly Run[],
  deadline: Deadline,
  now: number,
): Pick<Work, "lab" | "undecided"> {
  const latest = runs.at(-1);
  if (!latest) return { undecided: undefined, lab: undefined };
  const passed = runs.filter(({ state }) => state === "passed");
  return {
    undecided: findFirstUndecided(runs, deadline, now),
    lab: {
      attempts: runs.length,
      latest: latest.id,
      lastAt: latest.receivedAt,
      milestones: passed.map(({ id, receivedAt }) => ({
        id,
        at: receivedAt,
        stages: [],
        passed: true,
      })),
    },
  };
}

/** The first run that still waits for a replay, or that the site failed to replay. */
function findFirstUndecided(
  runs: readonly Run[],
  deadline: Deadline,
  now: number,
): Work["undecided"] {
  for (const { state, receivedAt: at, isOpenEnded } of runs) {
    if (isOpenEnded && needsFinalReplay(at, deadline, now)) return { hold: "verifying", at };
    if (state === "verifying" || state === "unverified") return { hold: state, at };
  }
  return undefined;
}
