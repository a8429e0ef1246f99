/**
 * Grades students' earlier code against the current version of a lab. A re-grade is a new
 * submission of the old code, so it goes through the usual queue, and its grade is signed like any
 * other. The old grade counts too, until ./replace-grades.ts takes it out. The new grade counts
 * only in the class that asked for it.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import { listReportedStages } from "@/lib/contract/report-stages";
import type { Queryable } from "@/lib/db";
import { readReport } from "@/lib/progress/stored-report";
import { hashPacked, packFiles, unpackFiles } from "@/lib/progress/files";
import { addEntry, checkReason, nameAssignment } from "../history/entries";
import { requireEditable, type Scope } from "../model/access";
import { getAssignment } from "../model/assignments";
import type { CatalogLab } from "../model/catalog";
import { getRegrades } from "../reports/regrades";
import { carryOverFiles } from "./carry-over";

/**
 * Queues the attempts that have no grade for the lab's current version, so repeating the request is
 * safe. The caller must then wake the grading queue.
 */
export async function regrade(scope: Scope, input: { assignmentId: string; reason: string }) {
  await requireEditable(scope);
  checkReason(input.reason);
  const { lab, rows } = await getRegrades(scope, input.assignmentId);
  const outdated = rows.filter(({ change }) => change === "outdated");
  const titles = [nameAssignment(await getAssignment(scope, input.assignmentId))];
  const changeId = await addEntry(scope.db, scope, {
    kind: "regrade",
    reason: input.reason,
    titles,
  });
  for (const { before } of outdated) {
    await queueRerun(scope, lab, before.id, changeId);
    await yieldToRequests();
  }
  return { queued: outdated.length };
}

/** Puts a submission back into the queue if the site failed to grade it. Returns whether it did. */
async function requeueAfterSiteError(tx: Queryable, submissionId: string): Promise<boolean> {
  const { count } = await tx.grade.deleteMany({ where: { submissionId, verdict: "error" } });
  if (count === 0) return false;
  await tx.submission.update({
    where: { id: submissionId },
    data: { status: "queued", attempts: 0 },
  });
  return true;
}

/** Submits an attempt's code to today's version of the lab, unless the student already has. */
function queueRerun(
  { db, classId }: Scope,
  lab: CatalogLab,
  originalId: string,
  changeId: string,
): Promise<void> {
  return db.$transaction(async (tx) => {
    const original = await tx.submission.findUnique({
      where: { id: originalId },
      include: { grade: true },
    });
    if (!original?.grade) return;
    const { userId, seed } = original;
    // Marks the student's stored summary of results (the grade cache) for recomputation. The update
    // also locks that row, so two instructors cannot queue the same code at once.
    await tx.transcript.updateMany({
      where: { userId },
      data: { stale: true, revision: { increment: 1 } },
    });
    const stages = listReportedStages(readReport(original.grade.report));
    const carriedOver = carryOverFiles(unpackFiles(original.files), stages, lab);
    const files = packFiles(carriedOver);
    const key = { userId, lab: lab.id, labVersion: lab.version, filesHash: hashPacked(files) };
    const existing = await tx.submission.findUnique({
      where: { userId_lab_labVersion_filesHash: key },
    });
    const { id: rerunId } =
      existing ?? (await tx.submission.create({ data: { ...key, files, seed } }));
    const isRequeued = await requeueAfterSiteError(tx, rerunId);
    const link = { originalId, rerunId, classId };
    // An `awaitedGrade` makes the class's history add the score to this entry when the grade
    // arrives. None is needed if an earlier re-grade has already asked for the same grade.
    const awaitsGrade = isRequeued || (await tx.regrade.count({ where: link })) === 0;
    if (awaitsGrade) await tx.awaitedGrade.create({ data: { changeId, submissionId: rerunId } });
    await tx.regrade.upsert({
      where: { originalId_rerunId_classId: link },
      create: { ...link, copied: !existing },
      update: {},
    });
  });
}
