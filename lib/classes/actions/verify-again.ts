/**
 * The server grades an attempt at a mission (a run) by replaying its recorded inputs. This action
 * lets an instructor repeat that replay.
 */
import { Problem } from "@/lib/i18n/problem";
import { addEntry, checkReason, nameAssignment } from "../history/entries";
import { recordScores } from "../history/record";
import { requireEditable, type Scope } from "../model/access";
import { getAssignment } from "../model/assignments";

/** Queues a run again if its replay ended in an error of the site. The caller wakes the queue. */
export async function verifyAgain(
  scope: Scope,
  { runId, reason }: { runId: string; reason: string },
): Promise<void> {
  const { id: classId } = await requireEditable(scope);
  checkReason(reason);
  const run = await scope.db.missionRun.findFirst({
    where: { id: runId, draw: { assignment: { classId } } },
    select: { submissionId: true, finalReplay: true, draw: true },
  });
  if (!run) throw new Problem("not-found");
  const submissionId = run.submissionId ?? run.finalReplay?.submissionId;
  const { memberId, assignmentId } = run.draw;
  const titles = [nameAssignment(await getAssignment(scope, assignmentId))];
  await recordScores(scope, { classId, memberIds: [memberId] }, async ({ db }) => {
    const changeId = await addEntry(db, scope, { kind: "verify-again", memberId, reason, titles });
    if (!submissionId) return;
    const { count } = await db.grade.deleteMany({ where: { submissionId, verdict: "error" } });
    if (count === 0) return;
    await db.submission.update({
      where: { id: submissionId },
      data: { status: "queued", attempts: 0 },
    });
    await db.awaitedGrade.create({ data: { changeId, submissionId } });
  });
}
