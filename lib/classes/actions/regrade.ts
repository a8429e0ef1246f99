/**
 * A re-grade is a new submission of the old code, so it goes through the usual queue and is signed
 * like any other. The old grade is never touched, which is why no one can lose a pass. The new one
 * counts only in the class that asked for it.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import type { Report } from "@/lib/contract/report";
import { hashPacked, packFiles, unpackFiles } from "@/lib/progress/files";
import { type Member, requireEditable, type Scope, type Site } from "../model/access";
import { getLabWork, type LabWork } from "../reports/lab-work";
import { fulfills } from "../scoring/result";
import { type Attempt, everyClass } from "../scoring/summary";
import { addEntry, checkReason, nameAssignment } from "../history/entries";
import { type Assignment, getAssignment } from "./assignments";
import { carriedOver } from "./carry-over";
import type { CatalogLab } from "../model/catalog";

interface Rerun {
  readonly student: Member;
  readonly before: Attempt;
  /** It is missing until the new grade is in. */
  readonly after: Attempt | undefined;
  readonly change: "outdated" | "waiting" | "same" | "gained" | "improved" | "kept";
}

function compare(before: Attempt, after: Attempt, assignment: Assignment): Rerun["change"] {
  const [was, is] = [fulfills(before, assignment), fulfills(after, assignment)];
  if (was || is) return was === is ? "same" : is ? "gained" : "kept";
  const exceeds = (a: Attempt, b: Attempt) => a.stages.some((stage) => !b.stages.includes(stage));
  return exceeds(after, before) ? "improved" : exceeds(before, after) ? "kept" : "same";
}

/** Every attempt that another version of the lab graded, because any of them may be the best one now. */
export async function rerunsOf(
  { db }: Site,
  classId: string,
  {
    lab,
    assignment,
    students,
  }: Pick<LabWork, "lab" | "assignment"> & {
    readonly students: readonly { student: Member; attempts: readonly Attempt[] }[];
  },
): Promise<Rerun[]> {
  const user = { memberships: { some: { classId } } };
  const where = {
    classId: { in: [classId, everyClass] },
    rerun: { lab: lab.id, labVersion: lab.version, user },
  };
  const [links, failed] = await Promise.all([
    db.regrade.findMany({ where }),
    db.grade.findMany({
      where: { verdict: "error", submission: where.rerun },
      select: { submissionId: true },
    }),
  ]);
  const rerunIds = new Map(links.map((link) => [link.originalId, link.rerunId]));
  const errors = new Set(failed.map(({ submissionId }) => submissionId));
  return students.flatMap(({ student, attempts }) =>
    attempts
      .filter((each) => each.lab === lab.id && each.version !== lab.version && !each.regraded)
      .map((before): Rerun => {
        const rerunId = rerunIds.get(before.id);
        const after = attempts.find(({ id }) => id === rerunId);
        const state = rerunId && !errors.has(rerunId) ? "waiting" : "outdated";
        return {
          student,
          before,
          after,
          change: after ? compare(before, after, assignment) : state,
        };
      }),
  );
}

/** Old and new results side by side. */
export async function getRegrades(scope: Scope, assignmentId: string) {
  const work = await getLabWork(scope, assignmentId);
  return { lab: work.lab, rows: await rerunsOf(scope, scope.classId, work) };
}

/** Safe to repeat: it queues only what has no new grade yet. The caller wakes the queue. */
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
    // This also locks the row, so two instructors cannot queue the same code at once.
    await tx.transcript.updateMany({
      where: { userId },
      data: { stale: true, revision: { increment: 1 } },
    });
    const stages = (JSON.parse(original.grade.report) as Report).tests.map(({ group }) => group);
    const files = packFiles(carriedOver(unpackFiles(original.files), stages, lab));
    const key = { userId, lab: lab.id, labVersion: lab.version, filesHash: hashPacked(files) };
    const existing = await tx.submission.findUnique({
      where: { userId_lab_labVersion_filesHash: key },
    });
    const { id: rerunId } =
      existing ?? (await tx.submission.create({ data: { ...key, files, seed } }));
    const ourFailures = await tx.grade.deleteMany({
      where: { submissionId: rerunId, verdict: "error" },
    });
    if (ourFailures.count > 0)
      await tx.submission.update({
        where: { id: rerunId },
        data: { status: "queued", attempts: 0 },
      });
    const link = { originalId, rerunId, classId };
    if (ourFailures.count > 0 || (await tx.regrade.count({ where: link })) === 0)
      await tx.awaitedGrade.create({ data: { changeId, submissionId: rerunId } });
    await tx.regrade.upsert({
      where: { originalId_rerunId_classId: link },
      create: { ...link, copied: !existing },
      update: {},
    });
  });
}
