/**
 * Handles a student's requests for a mission that is a task of an exam. It is played and stored
 * like a mission in homework, but the student is not told whether an attempt has passed.
 */
import type { SavedRun, AssignedMissionStatus, Start } from "@/lib/contract/assigned-mission";
import type { Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue } from "../basics/time";
import { requireActive, type Scope } from "../model/access";
import { getGradingRules } from "../model/draws";
import { loadOwnAttempts, storeRun } from "./mission-saves";
import { releaseResultsIfDue, requireOwnExam, requireWorkInTime } from "./own-exam";

export interface TaskKey {
  readonly examId: string;
  readonly taskId: string;
}

/** Throws `not-found` until the viewer has started the exam. */
async function requireOwnTask(scope: Scope, { examId, taskId }: TaskKey, now: number) {
  const own = await requireOwnExam(scope, examId, now);
  const draw = await scope.db.draw.findFirst({
    where: { sittingId: own.sitting?.id ?? "", taskId, task: { kind: "mission" } },
    select: { id: true, source: true, seed: true, judging: true },
  });
  if (!draw) throw new Problem("not-found");
  return { own, draw };
}

/**
 * Returns the viewer's status in a task. A finished attempt is reported as `verifying` even after
 * it has been graded, so that the student does not learn the verdict.
 */
export async function getTaskStanding(
  scope: Scope,
  task: TaskKey,
  now = Date.now(),
): Promise<AssignedMissionStatus> {
  const { own, draw } = await requireOwnTask(scope, task, now);
  const runs = await scope.db.missionRun.findMany({
    where: { drawId: draw.id },
    select: { key: true, submissionId: true },
  });
  const stateOf = (isHandedIn: boolean) => (isHandedIn ? "verifying" : "unfinished");
  return {
    now,
    opensAt: own.sitting?.startedAt?.getTime() ?? null,
    endsAt: own.clock.endsAt ?? null,
    seed: draw.seed,
    runs: Object.fromEntries(runs.map((run) => [run.key, stateOf(run.submissionId !== null)])),
    outcome: stateOf(runs.some((run) => run.submissionId !== null)),
  };
}

/** @param requested the key of an attempt to return beside the newest */
export async function startTask(
  scope: Scope,
  task: TaskKey,
  requested?: string,
): Promise<Start<Recording>> {
  const now = Date.now();
  const { own, draw } = await requireOwnTask(scope, task, now);
  requireActive(own.me.class);
  const attempts = await loadOwnAttempts(scope.db, draw.id, requested);
  // `judging` holds the rules by which an attempt is graded: the mission's goals, and the evidence
  // for each possible cause of the failure. The page needs them while the student takes the exam.
  // But a reader could work out the solution from them. So once the student's time is over, they
  // are withheld until the exam's solutions are released.
  const isSitting = !isPastDue(now, own.clock.dueAt);
  const showsRules = isSitting || (await releaseResultsIfDue(scope, own, now));
  return { seed: draw.seed, judging: showsRules ? getGradingRules(draw) : null, ...attempts };
}

/** @param submit queues a finished attempt for its replay, and returns the submission's id */
export async function saveTaskRun(
  scope: Scope,
  task: TaskKey,
  run: SavedRun<Recording>,
  submit: (mission: Mission) => Promise<string>,
  now = Date.now(),
): Promise<void> {
  const { own, draw } = await requireOwnTask(scope, task, now);
  requireActive(own.me.class);
  const mission = await scope.examContent?.mission(draw.source);
  if (!mission) throw new Problem("not-found");
  requireWorkInTime(own, Math.min(run.playedAt, now), now);
  await storeRun(scope, draw, own.clock.dueAt, mission, run, () => submit(mission), now, {
    hasPartialCredit: true,
  });
}
