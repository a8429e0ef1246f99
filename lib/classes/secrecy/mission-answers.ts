/**
 * Decides who may see the hints and the answer of a mission (a troubleshooting exercise) while a
 * class has assigned it.
 *
 * A seat is an entry of a class's roster. An exam is either a single mission or a list of tasks.
 * Each task has a pool: the missions or questions from which each student gets one.
 */
import type { Viewer } from "@/lib/auth/viewer";
import type { ReferencePolicy } from "@/lib/config/references";
import { type Answer, type MissionAnswer, missionLab } from "@/lib/contract/mission";
import type { Database } from "@/lib/db";
import { ofExamKind } from "@/lib/db/exam-kinds";
import * as messages from "@/lib/i18n/messages/exam-refusals";
import * as withheld from "@/lib/i18n/messages/withheld";
import { Problem } from "@/lib/i18n/problem";
import { notYetDue } from "../model/assignments";
import { missionItem } from "../model/item";
import { selectEntriesOf } from "../model/own-entries";
import { listSeatsAwaitingSolution, type SolutionHold } from "./exam-solutions";
import { findLastDueDate } from "./references";
import { isClockRunning, isExamRunning, isSittingMission } from "./running-exams";
import { listOwnItems, loadStanding } from "./standing";
import { storeReferenceView } from "./reference-views";

type MissionPart = "hints" | "answer";

/** Throws if a class withholds this part of a mission from the viewer now. See ./standing.ts. */
export async function requireMissionPartAllowed(
  db: Database,
  viewer: Viewer | null,
  mission: string,
  part: MissionPart,
  now = new Date(),
): Promise<void> {
  if (viewer === null) {
    const reason = await findSiteReason(db, mission, part, now);
    if (reason) throw new Problem(`${reason}-sign-in`);
    return;
  }

  const refusal = await findOwnClassRefusal(db, viewer, mission, part, now);
  if (refusal) throw refusal;

  const standing = await loadStanding(db, viewer);
  if (standing.isTrusted) return;
  const ownItems = await listOwnItems(db, standing);
  if (ownItems.has(missionItem(mission))) return;
  const reason = await findSiteReason(db, mission, part, now);
  if (reason) throw new Problem(reason === "exam" ? "exam-running" : "mission-withheld");
}

/** Whether any class withholds this part, for a running exam or because it has assigned the mission. */
async function findSiteReason(
  db: Database,
  mission: string,
  part: MissionPart,
  now: Date,
): Promise<"exam" | "mission" | undefined> {
  if (await isExamRunning(db, "all-students", now)) return "exam";
  const assigned = activeAssignments(mission);
  if (await exists(db, { ...assigned, ...unfinishedExams(now) })) return "mission";
  if (part === "hints") return undefined;
  const homework = { ...assigned, withholdReference: true, ...notYetDue(now) };
  return (await exists(db, homework)) ? "mission" : undefined;
}

async function findOwnClassRefusal(
  db: Database,
  viewer: Viewer,
  mission: string,
  part: MissionPart,
  now: Date,
): Promise<Problem | undefined> {
  const allSeats = await db.classMember.findMany({
    where: { ...selectEntriesOf(viewer), role: "student" },
    select: { id: true, classId: true, removedAt: true },
  });
  if (allSeats.length === 0) return undefined;
  const seats = allSeats.filter(({ removedAt }) => removedAt === null);
  const removed = allSeats.filter(({ removedAt }) => removedAt !== null);

  // A removed student is restricted only by the exams that they have started.
  if (removed.length > 0 && (await isClockRunning(db, removed, now, "exams-of-tasks")))
    return new Problem("exam-running");
  // This holds for every mission, because refusing only those in the pools would reveal the pools.
  if (await isExamRunning(db, seats, now)) return new Problem("exam-running");
  const assigned = {
    ...activeAssignments(mission),
    classId: { in: seats.map(({ classId }) => classId) },
  };
  if (await exists(db, { ...assigned, ...unfinishedExams(now) }))
    return new Problem("exam-withheld");
  const awaiting = await listSeatsAwaitingSolution(db, viewer.id, mission, now.getTime());
  const held = awaiting.find((seat) => seat.class.archivedAt === null);
  if (held) return explainHold(held.hold);
  // Released solutions stay out during a make-up, but not for the student who is sitting it.
  if (await isSittingMission(db, allSeats, mission, now))
    return new Problem("exam-running", {}, { en: messages.en.sitting, zh: messages.zh.sitting });

  if (part === "hints") return undefined;
  const ownSeats = { in: seats.map(({ id }) => id) };
  const homework = { ...assigned, withholdReference: true, ...notYetDue(now, ownSeats) };
  // Work without a due date would never open, so its solution opens with the student's pass.
  const dated = (await hasPassed(db, viewer, mission)) && { dueAt: { not: null } };
  if (!(await exists(db, { ...homework, ...dated }))) return undefined;

  const until = await findLastDueDate(db, viewer, [homework]);
  const text = until && { en: withheld.en.answer(until.en), zh: withheld.zh.answer(until.zh) };
  return new Problem("mission-withheld", {}, text);
}

/**
 * Builds the error for an exam whose solutions are hidden. Only its message and details depend on
 * the reason. The code is always the same, because API clients rely on it.
 */
function explainHold(reason: SolutionHold): Problem {
  const code = "exam-solutions-withheld";
  if (reason === "withheld") return new Problem(code, { reason });
  const { en, zh } = messages;
  return new Problem(
    code,
    { reason },
    { en: en.mission + en[reason], zh: zh.mission + zh[reason] },
  );
}

type AssignmentFilter = NonNullable<Parameters<Database["assignment"]["count"]>[0]>["where"];

async function exists(db: Database, where: AssignmentFilter): Promise<boolean> {
  return (await db.assignment.count({ where })) > 0;
}

/** A query filter for a mission's assignments in the classes that are not archived. */
const activeAssignments = (mission: string) => ({
  item: missionItem(mission),
  class: { archivedAt: null },
});

/** A query filter for the exams of a single mission that have not ended for everyone. */
const unfinishedExams = (now: Date) => ({ exam: ofExamKind("mission-exam"), ...notYetDue(now) });

/** Whether {@link requireMissionPartAllowed} would refuse the viewer a mission's answer now. */
export async function isAnswerWithheld(
  db: Database,
  viewer: Viewer,
  mission: string,
): Promise<boolean> {
  try {
    await requireMissionPartAllowed(db, viewer, mission, "answer");
    return false;
  } catch (error) {
    if (error instanceof Problem) return true;
    throw error;
  }
}

/** A query filter for the exams on a mission, and the homework that withholds its solution. */
function withholdingAssignments(mission: string, now: Date) {
  return {
    item: missionItem(mission),
    AND: [
      { OR: [{ exam: ofExamKind("mission-exam") }, { withholdReference: true }] },
      notYetDue(now),
    ],
  };
}

/**
 * Whether any class has assigned this mission as an exam, or withholds its solution. Exams that
 * only have it in a pool do not count: anybody can request this result, so it would reveal the
 * pools.
 */
export async function isWithheldAnywhere(
  db: Database,
  mission: string,
  now = new Date(),
): Promise<boolean> {
  const where = { ...withholdingAssignments(mission, now), class: { archivedAt: null } };
  return exists(db, where);
}

/**
 * Call this when the viewer gets a mission's solution. It records the view if a class that they are
 * not in is withholding that solution. They may join that class later, and its gradebook must then
 * be able to show that they have seen the solution.
 */
export async function recordSolutionView(
  db: Database,
  viewer: Viewer,
  mission: string,
  now = new Date(),
): Promise<void> {
  const where = {
    ...withholdingAssignments(mission, now),
    class: { archivedAt: null, members: { none: { userId: viewer.id, removedAt: null } } },
  };
  if (!(await exists(db, where))) return;
  await storeReferenceView(db, { userId: viewer.id, lab: missionLab(mission) }, now);
}

/** Whether the site's policy on reference solutions lets the viewer see a mission's commands. */
export async function maySeeSolution(
  db: Database,
  viewer: Viewer | null,
  mission: string,
  policy: ReferencePolicy,
): Promise<boolean> {
  if (policy === "always") return true;
  if (!viewer) return false;
  if (viewer.role !== "student") return true;
  const userId = viewer.id;
  const assigning = { archivedAt: null, assignments: { some: { item: missionItem(mission) } } };
  const staffSeats = await db.classMember.count({
    where: { userId, role: { not: "student" }, class: assigning },
  });
  if (staffSeats > 0) return true;
  return policy === "after-pass" && hasPassed(db, viewer, mission);
}

async function hasPassed(db: Database, viewer: Viewer, mission: string): Promise<boolean> {
  return (await db.labPass.count({ where: { userId: viewer.id, lab: missionLab(mission) } })) > 0;
}

/**
 * Removes the commands that solve a mission from its answer. It keeps the debrief, which is the
 * text that explains the fault.
 */
export function withoutSolution(
  answer: MissionAnswer,
  policy: Exclude<ReferencePolicy, "always">,
): MissionAnswer {
  const stripped = ({ debrief }: Answer): Answer => ({ debrief, solution: [], wrongFixes: [] });
  return {
    ...stripped(answer),
    causes: Object.fromEntries(
      Object.entries(answer.causes).map(([id, cause]) => [id, stripped(cause)]),
    ),
    expectedErrors: [],
    refusal: new Problem(`solution-${policy}`).text,
  };
}
