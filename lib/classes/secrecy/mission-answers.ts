import type { Viewer } from "@/lib/auth/viewer";
import type { ReferencePolicy } from "@/lib/config/references";
import { type Answer, type MissionAnswer, missionLab } from "@/lib/contract/mission";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { notYetDue } from "../model/assignments";
import { examsOfKind } from "../model/exam-rules";
import { missionItem } from "../model/item";
import { seatsOf } from "../model/own-seats";
import { seatsAwaitingSolution } from "./exam-solutions";
import { isClockRunning, isExamRunning, isSittingMission } from "./running-exams";

/** Throws if a class withholds this part of a mission from the viewer now. */
export async function openMissionPart(
  db: Database,
  viewer: Viewer | null,
  mission: string,
  part: "hints" | "answer",
  now = new Date(),
): Promise<void> {
  const allSeats =
    viewer &&
    (await db.classMember.findMany({
      where: { ...seatsOf(viewer), role: "student" },
      select: { id: true, classId: true, removedAt: true },
    }));
  if (allSeats?.length === 0) return;
  // A removed student is restricted only by the exams that they have started.
  const removed = allSeats?.filter(({ removedAt }) => removedAt) ?? [];
  if (removed.length > 0 && (await isClockRunning(db, removed, now)))
    throw new Problem("exam-running");
  const seats = allSeats && allSeats.filter(({ removedAt }) => !removedAt);
  // Any class counts for a guest. Otherwise a student would only have to sign out.
  const assigned = {
    item: missionItem(mission),
    class: { archivedAt: null },
    ...(seats && { classId: { in: seats.map(({ classId }) => classId) } }),
  };
  // This holds for every mission, because refusing only those in the pools would reveal the pools.
  if (await isExamRunning(db, seats, now))
    throw new Problem(viewer ? "exam-running" : "exam-sign-in");
  const exam = { ...assigned, exam: examsOfKind("mission-exam"), ...notYetDue(now) };
  if (await db.assignment.count({ where: exam }))
    throw new Problem(viewer ? "exam-withheld" : "mission-sign-in");
  const awaiting = viewer ? await seatsAwaitingSolution(db, viewer.id, mission, now.getTime()) : [];
  if (awaiting.some((seat) => !seat.class.archivedAt)) throw new Problem("exam-solutions-withheld");
  // Released solutions stay out during a make-up, but not for the student who is sitting it.
  if (allSeats && (await isSittingMission(db, allSeats, mission, now)))
    throw new Problem("exam-running");
  if (part === "hints") return;
  const ownSeats = seats ? { in: seats.map(({ id }) => id) } : undefined;
  const homework = { ...assigned, withholdReference: true, ...notYetDue(now, ownSeats) };
  if (await db.assignment.count({ where: homework }))
    throw new Problem(viewer ? "mission-withheld" : "mission-sign-in");
}

/** Whether {@link openMissionPart} would refuse the viewer a mission's answer now. */
export async function isAnswerWithheld(
  db: Database,
  viewer: Viewer,
  mission: string,
): Promise<boolean> {
  try {
    await openMissionPart(db, viewer, mission, "answer");
    return false;
  } catch (error) {
    if (error instanceof Problem) return true;
    throw error;
  }
}

/** A query filter for the exams on a mission, and the homework that withholds its solution. */
function withholding(mission: string, now: Date) {
  return {
    item: missionItem(mission),
    AND: [
      { OR: [{ exam: examsOfKind("mission-exam") }, { withholdReference: true }] },
      notYetDue(now),
    ],
  };
}

/** Whether any class has assigned this mission as an exam, or withholds its solution. Anybody may ask, so the pools of exams don't count. */
export async function isWithheldAnywhere(
  db: Database,
  mission: string,
  now = new Date(),
): Promise<boolean> {
  const where = { ...withholding(mission, now), class: { archivedAt: null } };
  return (await db.assignment.count({ where })) > 0;
}

/**
 * Call this when the viewer gets a mission's solution. If a class is withholding it, they may be a
 * student who has yet to join, so the gradebook has to be able to say that they opened it.
 */
export async function noteSolutionView(
  db: Database,
  viewer: Viewer,
  mission: string,
  now = new Date(),
): Promise<void> {
  const where = {
    ...withholding(mission, now),
    class: { archivedAt: null, members: { none: { userId: viewer.id, removedAt: null } } },
  };
  if (!(await db.assignment.count({ where }))) return;
  const key = { userId: viewer.id, lab: missionLab(mission) };
  await db.referenceView.upsert({
    where: { userId_lab: key },
    create: { ...key, openedAt: now },
    update: key,
  });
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
  if (await db.classMember.count({ where: { userId, role: { not: "student" }, class: assigning } }))
    return true;
  return (
    policy === "after-pass" &&
    (await db.labPass.count({ where: { userId, lab: missionLab(mission) } })) > 0
  );
}

/** The debrief stays. */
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
