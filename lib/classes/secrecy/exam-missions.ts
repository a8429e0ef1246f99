/**
 * A mission is a troubleshooting exercise. This file keeps its possible causes, and the evidence
 * for them, from students who could use them in an exam. A seat is an entry of a class's roster,
 * and a sitting is one student's attempt at an exam.
 */
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { selectEntriesOf } from "../model/own-entries";
import { listSeatsAwaitingSolution } from "./exam-solutions";
import { isClockRunning } from "./running-exams";

/**
 * Throws while the viewer is taking any exam. The check does not depend on which mission they ask
 * for, because refusing only the exam's missions would reveal which ones those are.
 */
export async function requireNotSitting(db: Database, viewer: Viewer): Promise<void> {
  const seats = await db.classMember.findMany({
    where: { ...selectEntriesOf(viewer), role: "student" },
    select: { id: true, classId: true },
  });
  if (seats.length === 0) return;
  if (await isClockRunning(db, seats, new Date(), "all-exams")) throw new Problem("exam-sitting");
}

/**
 * A mission for exams only is open to instructors, to the staff of a class that uses it, and to
 * the students who have drawn it: during their sitting, and while the exam shows its solutions.
 */
export async function mayOpenExamMission(
  db: Database,
  viewer: Viewer,
  mission: string,
): Promise<boolean> {
  if (viewer.role !== "student") return true;
  const userId = viewer.id;
  const staff = { members: { some: { userId, role: { not: "student" } } } };
  const pool = { contains: JSON.stringify(mission) };
  const tasksAsStaff = await db.examTask.count({
    where: { kind: "mission", pool, exam: { class: staff } },
  });
  if (tasksAsStaff > 0) return true;
  const awaiting = await listSeatsAwaitingSolution(db, userId, mission, Date.now());
  // The student got this mission in an exam whose solutions are still hidden. They may open it only
  // while their clock runs, because the exam's page needs the mission's source files. Its hints and
  // its answer are refused by other checks.
  if (awaiting.length > 0) return isClockRunning(db, awaiting, new Date(), "exams-of-tasks");
  const ownDraws = await db.draw.count({
    where: { source: mission, question: null, member: { userId } },
  });
  return ownDraws > 0;
}
