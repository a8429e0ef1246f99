/**
 * A user's draws and sittings in the layout of `reconcile-export-1`. It has one entry for each
 * assignment. An exam of several tasks has the seed 0, and lists its draws under its sittings.
 */
import { groups } from "d3-array";
import type { Database } from "@/lib/db";
import { examsOfTasks } from "@/lib/db/exam-kinds";
import { hiddenDrawIds } from "./own-submissions";

/** A student's own part of an exam's task. The other columns give away its solution. */
const ownPart = {
  id: true,
  question: true,
  answer: true,
  lateAnswer: true,
  lateAt: true,
  answeredAt: true,
  savedAt: true,
  checks: true,
  hundredths: true,
} as const;

export async function exportedDraws(db: Database, userId: string) {
  const member = { userId };
  const missions = await db.draw.findMany({
    where: { member, assignment: { NOT: examsOfTasks } },
    select: {
      id: true,
      assignmentId: true,
      memberId: true,
      seed: true,
      createdAt: true,
      hundredths: true,
      sitting: true,
    },
  });
  const sittings = await db.examSitting.findMany({
    where: { member, assignment: examsOfTasks },
    include: { draws: { select: ownPart } },
    orderBy: { round: "asc" },
  });
  const hidden = await hiddenDrawIds(db, userId);
  // An exam that waits for make-ups, or never shows its solutions, may ask its questions again.
  const reused = await db.draw.findMany({
    where: { id: { in: [...hidden] }, task: { exam: { solutions: { not: "after-close" } } } },
    select: { id: true },
  });
  for (const draw of sittings.flatMap(({ draws }) => draws)) {
    if (hidden.has(draw.id)) draw.hundredths = null;
    if (reused.some(({ id }) => id === draw.id)) draw.question = null;
  }
  const seeds = [
    ...missions.map(({ id: _, ...draw }) => ({ ...draw, sittings: [] })),
    ...groups(sittings, ({ assignmentId }) => assignmentId).map(([assignmentId, ofExam]) => {
      const { memberId, createdAt } = ofExam[0]!;
      return { assignmentId, memberId, seed: 0, createdAt, sittings: ofExam };
    }),
  ];
  return {
    seedsOf: (memberId: string) => seeds.filter((each) => each.memberId === memberId),
    /** The fields by which a run refers to these entries. */
    keysOf(drawId: string) {
      const mission = missions.find(({ id }) => id === drawId);
      const owner = mission ?? sittings.find(({ draws }) => draws.some(({ id }) => id === drawId));
      const { assignmentId, memberId } = owner ?? {};
      return { assignmentId, memberId, drawId: mission ? null : drawId };
    },
    awaitsResults:
      hidden.size > 0 || sittings.some(({ startedAt, reviewedAt }) => startedAt && !reviewedAt),
  };
}
