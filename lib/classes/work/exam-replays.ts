/** Recognizes the submissions that replay an exam's task, which the grading queue treats specially. */
import type { Report } from "@/lib/contract/report";
import type { Database } from "@/lib/db";

const run = { draw: { sittingId: { not: null } } };

/** A query filter for the submissions of exams' tasks. */
export const examReplays = {
  OR: [{ missionRuns: { some: run } }, { finalReplays: { some: { run } } }],
};

/**
 * Whether a costly replay keeps its student out of the queue's slow lane. In an exam, everybody has
 * several replays, so the whole class would otherwise be graded by half of the graders.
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
