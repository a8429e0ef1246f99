/**
 * Loads the state of each run, which is an attempt at an assigned mission. The server grades a run
 * by replaying its recording: when the browser reports it as complete, or else in a final replay
 * after the due date.
 */
import { group } from "d3-array";
import type { RunState } from "@/lib/contract/assigned-mission";
import type { MissionResult } from "@/lib/contract/mission-score";
import { isPastDue } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import type { Work } from "./result";
import type { Attempt } from "./summary";
import { readTranscripts } from "./transcripts";

export interface Run {
  readonly id: string;
  /** The name that the browser gave it. */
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

/** Whether it is time to replay an open-ended run. The student can still finish late homework themselves. */
export function needsFinalReplay(
  receivedAt: number,
  { dueAt, isExam }: Deadline,
  now: number,
): boolean {
  return isPastDue(now, dueAt) && (isExam || !isPastDue(receivedAt, dueAt));
}

/** The browser completed the run within the stated limits, so the server should have been able to. */
const ranOutOfResources = ({ blocker, symptoms = {} }: Attempt): boolean =>
  ["too-slow", "out-of-memory", "too-much-output"].some(
    (code) => blocker === `stop:${code}` || Object.values(symptoms).includes(code),
  );

/** @param attempt the submission's entry in the transcript, which has only verdicts that the server signed */
function stateOf(submission: { status: string } | null, attempt: Attempt | undefined): RunState {
  if (!submission) return "unfinished";
  if (!attempt) return submission.status === "done" ? "unverified" : "verifying";
  if (attempt.passed) return "passed";
  return ranOutOfResources(attempt) ? "unverified" : "failed";
}

/**
 * Returns these students' runs by member id and then by assignment id, in the order of their last
 * input. The caller has checked access.
 */
export async function loadRuns(
  site: ClassSite,
  students: readonly Pick<Member, "id">[],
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
  const userIds = new Set(
    rows.flatMap((row) => (row.submission ?? row.finalReplay?.submission)?.userId ?? []),
  );
  const transcripts = await readTranscripts(site, [...userIds], "attempts");
  type Submission = (typeof rows)[number]["submission"];
  const isDisregarded = (submission: Submission) =>
    site.disregardedGrades?.has(submission?.id ?? "");
  const attemptOf = (submission: Submission = null) =>
    isDisregarded(submission)
      ? undefined
      : transcripts.get(submission?.userId ?? "")?.find(({ id }) => id === submission?.id);
  const getState = (submission: Submission = null): RunState =>
    isDisregarded(submission) ? "verifying" : stateOf(submission, attemptOf(submission));
  const runs = rows.map(({ id, key, draw, submission, ...row }): Run => {
    // A run can have two replays: the one that the browser asked for, and the server's final one.
    const finalSubmission = row.finalReplay?.submission;
    const finalState = getState(finalSubmission);
    const usesReported = submission !== null && finalState !== "passed";
    // A final replay that fails only shows that the student did not finish.
    const unreportedState = finalState === "failed" ? "unfinished" : finalState;
    return {
      id,
      key,
      ...draw,
      drawId: row.drawId,
      startedAt: row.createdAt.getTime(),
      playedAt: row.playedAt.getTime(),
      receivedAt: row.receivedAt.getTime(),
      state: usesReported ? getState(submission) : unreportedState,
      result: attemptOf(usesReported ? submission : finalSubmission)?.missionResult,
      isOpenEnded: !submission && !row.finalReplay,
    };
  });
  return group(
    runs,
    ({ memberId }) => memberId,
    ({ assignmentId }) => assignmentId,
  );
}

/** Presents one student's runs like the attempts at a lab, so that the same rules can score them. */
export function missionWork(
  runs: readonly Run[],
  deadline: Deadline,
  now: number,
): Pick<Work, "lab" | "undecided"> {
  const latest = runs.at(-1);
  const [undecided] = runs.flatMap(({ state, receivedAt, isOpenEnded }) => {
    const hold = isOpenEnded && needsFinalReplay(receivedAt, deadline, now) ? "verifying" : state;
    return hold === "verifying" || hold === "unverified" ? { hold, at: receivedAt } : [];
  });
  return {
    undecided,
    lab: latest && {
      attempts: runs.length,
      latest: latest.id,
      lastAt: latest.receivedAt,
      milestones: runs
        .filter(({ state }) => state === "passed")
        .map(({ id, receivedAt }) => ({ id, at: receivedAt, stages: [], passed: true })),
    },
  };
}
