/**
 * The server grades an attempt at a mission by replaying it, as a submission in the grading queue.
 * This file recognizes the submissions that belong to an exam.
 */
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db";

const run = { draw: { sittingId: { not: null } } };

/** A query filter for the submissions of exams' tasks. */
export const examReplays = {
  OR: [{ missionRuns: { some: run } }, { finalReplays: { some: { run } } }],
};

/**
 * Whether a submission that was costly to grade is exempt from the usual consequence, which is that
 * its student moves to the queue's slow lane. Only half of the graders serve that lane. In an exam,
 * every student has several costly replays, so the whole class would end up there. An exam's replay
 * is therefore exempt, unless the grader had to stop it.
 */
export async function staysInFastLane(
  db: Database,
  submissionId: string,
  { stop }: Pick<Report, "stop">,
): Promise<boolean> {
  if (stop) return false;
  const count = await db.submission.count({ where: { id: submissionId, ...examReplays } });
  return count > 0;
}
