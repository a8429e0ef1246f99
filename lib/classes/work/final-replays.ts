/**
 * A student's attempt at a mission (a run) is submitted when the simulated cluster has recovered.
 * But the student may close the tab after the command that repairs the cluster, and before it
 * recovers. So after the due date, the server replays each unfinished run, with extra simulated
 * time for the recovery. This is the run's final replay.
 */
import { type Viewer, viewerOf } from "@/lib/auth/viewer";
import { type Recording, withRecoveryTime } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { runJobs } from "../basics/jobs";
import { parseKind } from "../model/assignment-rows";
import { computeExamClock } from "../model/exam-clock";
import { readRecording, readSources } from "../model/json-columns";
import { isExam } from "../model/kinds";
import { needsFinalReplay } from "../scoring/mission-runs";
import { dueAtOf } from "../scoring/result";

/** Queues a recording for its replay, and returns the submission's id. */
export type SubmitRun = (
  student: Viewer,
  mission: string,
  run: { readonly recording: Recording; readonly sources: SourceFiles },
) => Promise<string>;

/** Any number of processes may run this at once. Returns how many runs it has queued. */
export async function queueFinalReplays(
  db: Database,
  submit: SubmitRun,
  now = Date.now(),
  signal?: AbortSignal,
): Promise<number> {
  let queued = 0;
  const jobs = (await findUnfinishedRuns(db, now)).map((run) => ({
    description: `queue the final replay of mission run ${run.id}`,
    async run() {
      if (!isDueForReplay(run, now)) return;
      if (await queueFinalReplay(db, submit, run)) queued++;
    },
  }));
  await runJobs(jobs, signal);
  return queued;
}

type UnfinishedRun = Awaited<ReturnType<typeof findUnfinishedRuns>>[number];

/** Returns whether it has queued a submission. */
async function queueFinalReplay(
  db: Database,
  submit: SubmitRun,
  { id, receivedAt, draw }: UnfinishedRun,
): Promise<boolean> {
  const { source: mission, member } = draw;
  const { user } = member;
  const unchanged = { id, receivedAt, submissionId: null };
  const row = await db.missionRun.findFirst({ where: unchanged });
  if (!row || !user) return false;
  const recording = withRecoveryTime(readRecording(row.recording));
  const sources = readSources(row.sources);
  // Every run begins with a save of its files, which cannot repair anything.
  const hasActed = recording.inputs.some(({ type }) => type !== "save");
  let submissionId: string | null = null;
  try {
    if (hasActed) submissionId = await submit(viewerOf(user), mission, { recording, sources });
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    // After a rate limit, a later call tries again. Any other refusal, such as of a mission that
    // was deleted, is final, and is recorded below as a replay without a submission.
    if (error.code === "too-many-requests") return false;
  }
  await db.$transaction(async (tx) => {
    // Locks the run, and skips it if more inputs have arrived in the meantime.
    const { count } = await tx.missionRun.updateMany({ where: unchanged, data: { id } });
    if (count === 0) return;
    const data = { runId: id, submissionId };
    await tx.finalReplay.upsert({ where: { runId: id }, create: data, update: data });
  });
  return submissionId !== null;
}

function findUnfinishedRuns(db: Database, now: number) {
  return db.missionRun.findMany({
    where: {
      submissionId: null,
      finalReplay: null,
      // A student's time in an exam can end before the assignment is due.
      draw: {
        OR: [{ assignment: { dueAt: { lt: new Date(now) } } }, { sittingId: { not: null } }],
      },
    },
    select: {
      id: true,
      receivedAt: true,
      draw: {
        select: {
          source: true,
          sitting: true,
          assignment: { include: { class: { select: { archivedAt: true } } } },
          member: { select: { user: true, extensions: true } },
        },
      },
    },
    // The latest run is the most likely to pass, and a student's rate limit may hold up the others.
    orderBy: { receivedAt: "desc" },
  });
}

function isDueForReplay({ receivedAt, draw }: UnfinishedRun, now: number): boolean {
  const { assignment, member, sitting } = draw;
  const extension = member.extensions.find((each) => each.assignmentId === assignment.id);
  const dueAt = sitting
    ? computeExamClock(assignment, extension?.dueAt, sitting).dueAt
    : dueAtOf({ dueAt: Number(assignment.dueAt) }, extension?.dueAt.getTime());
  // In an archived class, deadlines are compared with the time at which it was archived.
  const classNow = assignment.class.archivedAt?.getTime() ?? now;
  const deadline = { dueAt, isExam: isExam(parseKind(assignment)) };
  return needsFinalReplay(receivedAt.getTime(), deadline, classNow);
}
