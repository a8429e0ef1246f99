/**
 * A student's side of an assigned mission: getting their seed, and saving and handing in attempts.
 */
import * as z from "zod";
import type { SavedRun, AssignedMissionStatus, Start } from "@/lib/contract/assigned-mission";
import type { Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import { Problem } from "@/lib/i18n/problem";
import { filesSchema } from "@/lib/progress/files";
import { isStaff, requireActive, requireMember, type Scope } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { ensureDraw, findDraw, getGradingRules } from "../model/draws";
import { phaseOf } from "../model/exam-clock";
import { isMission } from "../model/kinds";
import { examResult } from "../scoring/exam-result";
import { loadExamWork } from "../scoring/exam-work";
import { loadRuns, missionWork } from "../scoring/mission-runs";
import { dueAtOf, isOpen, type Result, resultOf } from "../scoring/result";
import { loadOwnAttempts, storeRun } from "./mission-saves";
import { requireOwnExam, requireWorkInTime } from "./own-exam";
import { beginSitting } from "./sitting";

const componentOverridesSchema = z.object({
  own: z.array(z.string()),
  mistakes: z.array(z.string()),
  failedTests: z.record(z.string(), z.object({ en: z.string(), zh: z.string() })).optional(),
});

const at = z.number();
const inputSchema = z.discriminatedUnion("type", [
  z.object({
    type: z.literal("run"),
    lines: z.array(z.string()),
    isFast: z.boolean(),
    isInteractive: z.boolean().optional(),
    at,
  }),
  z.object({ type: z.literal("aside"), line: z.string(), at }),
  z.object({ type: z.literal("interrupt"), at }),
  z.object({ type: z.literal("save"), files: z.record(z.string(), z.string()), at }),
  z.object({ type: z.literal("edit"), text: z.string().optional(), at }),
  z.object({ type: z.literal("switch"), lineup: componentOverridesSchema, at }),
  z.object({
    type: z.literal("diagnose"),
    cause: z.string(),
    line: z.string(),
    isDraft: z.boolean().optional(),
    at,
  }),
]);

const recordingSchema: z.ZodType<Recording> = z.object({
  seed: z.number().int(),
  locale: z.enum(["en", "zh"]),
  lineup: componentOverridesSchema,
  behaviorVersion: z.number().int().optional(),
  kitVersion: z.string().max(200),
  missionVersion: z.string().max(200),
  inputs: z.array(inputSchema),
  end: z.number().nonnegative(),
});

export const runSchema = z.object({
  key: z.string().regex(/^[\w-]{1,40}$/),
  recording: recordingSchema,
  sources: z.union([filesSchema, z.strictObject({})]).transform((files): SourceFiles => files),
  playedAt: z.number().min(0).max(Date.UTC(9000)),
  isFinished: z.boolean(),
});

/** The viewer's own assignment of a mission. Throws `not-found` if they have none. */
export async function requireOwnMission(scope: Scope, mission: string) {
  const me = await requireMember(scope);
  const missions = (await loadAssignments(scope, scope.classId)).filter(isMission);
  const assignment = missions.find((each) => each.mission === mission && appliesTo(each, me));
  if (!assignment || isStaff(me)) throw new Problem("not-found");
  return { me, assignment };
}

/**
 * Loads the viewer's assignment, their due date, and their draw (the variant of the mission that
 * they got). An exam of a single mission has its own page, but API clients may also take it through
 * the requests in this file. In that case, the draw and the due date come from the viewer's exam.
 */
async function loadOwnDraw(scope: Scope, mission: string, now: number) {
  const { db } = scope;
  const { me, assignment } = await requireOwnMission(scope, mission);
  const key = { assignmentId: assignment.id, memberId: me.id };
  const own = { me, assignment, key };
  if (assignment.kind === "mission-exam") {
    const exam = await requireOwnExam(scope, assignment.exam, now);
    const draw = await findDraw(db, key, exam.sitting?.id ?? "");
    return { ...own, exam, draw, dueAt: exam.clock.dueAt };
  }
  const extension = await db.extension.findUnique({ where: { assignmentId_memberId: key } });
  const dueAt = dueAtOf(assignment, extension?.dueAt.getTime());
  return { ...own, exam: undefined, draw: await findDraw(db, key), dueAt };
}

/**
 * The viewer's status in an assigned mission: its times, their seed, and the state of each attempt.
 */
export async function getStanding(
  scope: Scope,
  mission: string,
  now = Date.now(),
): Promise<AssignedMissionStatus> {
  const { me, assignment, exam, draw, dueAt } = await loadOwnDraw(scope, mission, now);
  const all = await loadRuns(scope, [me]);
  const runs = all.get(me.id)?.get(assignment.id) ?? [];
  const clock = { now, timeZone: me.class.timeZone };
  let result: Result;
  if (assignment.kind === "mission-exam") {
    const examWorkOf = await loadExamWork(scope, me.class, [assignment], [me], all);
    result = examResult(assignment, examWorkOf(me.id, assignment, now), {}, clock);
  } else {
    const work = missionWork(runs, { dueAt, isExam: false }, now);
    result = resultOf({ ...assignment, dueAt }, work, clock);
  }
  // Until the student starts the exam, they have no end time, so the exam's closing time is used.
  const examEndsAt = exam?.clock.endsAt ?? exam?.clock.closesAt;
  const verdict = result.doneAt === undefined ? "unfinished" : "passed";
  return {
    now,
    opensAt: exam?.clock.opensAt ?? assignment.opensAt,
    endsAt: examEndsAt ?? null,
    seed: draw?.seed,
    runs: Object.fromEntries(runs.map(({ key, state }) => [key, state])),
    outcome: result.hold ?? verdict,
  };
}

/**
 * Returns the student's attempts, and the seed that determines their variant of the mission. The
 * first call after the assignment opens chooses the seed. A student who has missed an exam gets
 * none.
 * @param requested the key of an attempt to return beside the newest
 */
export async function startMission(
  scope: Scope,
  mission: Mission,
  now = Date.now(),
  requested?: string,
): Promise<Start<Recording>> {
  const { me, assignment, key, exam, draw: known } = await loadOwnDraw(scope, mission.id, now);
  requireActive(me.class);
  if (!isOpen(exam?.clock ?? assignment, now)) throw new Problem("mission-not-open");
  if (!exam && !known) await ensureDraw(scope.db, key, mission);
  if (exam && phaseOf(exam.clock, now) === "ready") await beginSitting(scope, exam, "", now);
  // If there was no draw, one of the two steps above has made it, unless the exam is over.
  const draw = known ?? (await loadOwnDraw(scope, mission.id, now)).draw;
  if (!draw) throw new Problem("exam-missed");
  const attempts = await loadOwnAttempts(scope.db, draw.id, requested);
  return { seed: draw.seed, judging: getGradingRules(draw), ...attempts };
}

/** @param submit queues a finished attempt for its replay, and returns the submission's id */
export async function saveRun(
  scope: Scope,
  mission: Mission,
  run: SavedRun<Recording>,
  submit: () => Promise<string>,
  now = Date.now(),
): Promise<void> {
  const { me, assignment, exam, draw, dueAt } = await loadOwnDraw(scope, mission.id, now);
  requireActive(me.class);
  if (!isOpen(exam?.clock ?? assignment, now)) throw new Problem("mission-not-open");
  if (!draw) throw new Problem("recording-not-yours");
  if (exam) requireWorkInTime(exam, Math.min(run.playedAt, now), now);
  await storeRun(scope, draw, dueAt, mission, run, submit, now);
}
