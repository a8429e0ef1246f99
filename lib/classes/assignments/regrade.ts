/**
 * A re-grade is a new submission of the old code, so it goes through the usual queue and is signed
 * like any other. The old grade is never touched, which is why no one can lose a pass.
 */
import type { Database } from "@/lib/db";
import { hashPacked, packFiles, unpackFiles } from "@/lib/progress/files";
import { requireEditable, type Scope } from "../access";
import type { CatalogLab } from "./catalog";
import { getLabWork, type LabWork } from "../attempts/lab-work";
import { fulfills } from "../gradebook/result";
import { isPastDue } from "./time";

/** Per student: the first pass or else the latest attempt, and the last one before the due date. */
function outdatedAttempts({ lab, assignment, students }: LabWork) {
  return students.flatMap(({ student, result, attempts }) => {
    const old = attempts.filter(({ version, regraded }) => version !== lab.version && !regraded);
    const best = (list: typeof old) =>
      list.find((each) => fulfills(each, assignment.stage)) ?? list.at(-1);
    const chosen = [best(old), best(old.filter(({ at }) => !isPastDue(at, result.dueAt)))];
    return old
      .filter((each) => chosen.includes(each))
      .map((before) => ({ student, attempts, before }));
  });
}

/** Old and new results side by side. `after` is missing until the new grade is in. */
export async function getRegrades(scope: Scope, assignmentId: string) {
  const work = await getLabWork(scope, assignmentId);
  const { lab, assignment } = work;
  const links = await scope.db.regrade.findMany({
    where: {
      rerun: {
        lab: lab.id,
        labVersion: lab.version,
        user: { memberships: { some: { classId: scope.classId } } },
      },
    },
    include: { rerun: { select: { grade: { select: { verdict: true } } } } },
  });
  const linkOf = new Map(links.map((link) => [link.originalId, link]));
  const rows = outdatedAttempts(work).map(({ student, attempts, before }) => {
    const link = linkOf.get(before.id);
    const after = attempts.find(({ id }) => id === link?.rerunId);
    let change: "outdated" | "waiting" | "same" | "gained" | "kept" = "outdated";
    if (after) {
      const [was, is] = [fulfills(before, assignment.stage), fulfills(after, assignment.stage)];
      change = was === is ? "same" : is ? "gained" : "kept";
    } else if (link && link.rerun.grade?.verdict !== "error") change = "waiting";
    return { student, before, after, change };
  });
  return { lab, rows };
}

/** Safe to repeat: it queues only what has no new grade yet. The caller wakes the queue. */
export async function regrade(scope: Scope, input: { assignmentId: string }) {
  await requireEditable(scope);
  const { lab, rows } = await getRegrades(scope, input.assignmentId);
  const outdated = rows.filter(({ change }) => change === "outdated");
  for (const { before } of outdated) await queueRerun(scope.db, lab, before.id);
  return { queued: outdated.length };
}

function queueRerun(db: Database, lab: CatalogLab, originalId: string): Promise<void> {
  return db.$transaction(async (tx) => {
    const original = await tx.submission.findUnique({ where: { id: originalId } });
    if (!original) return;
    const { userId, seed } = original;
    // This also locks the row, so two instructors cannot queue the same code at once.
    await tx.transcript.updateMany({
      where: { userId },
      data: { stale: true, revision: { increment: 1 } },
    });
    const written = unpackFiles(original.files);
    const files = packFiles(
      Object.fromEntries(
        lab.files.map(({ path, readonly }) => [
          path,
          (readonly ? undefined : written[path]) ?? lab.starter[path] ?? "",
        ]),
      ),
    );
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
    await tx.regrade.upsert({
      where: { originalId_rerunId: { originalId, rerunId } },
      create: { originalId, rerunId, copied: !existing },
      update: {},
    });
  });
}
