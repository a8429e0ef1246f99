/** Compares attempts at an earlier version of a lab with their re-grades. */
import { type ClassSite, listedStudents, type Member, type Scope } from "../model/access";
import type { Assignment } from "../model/assignments";
import { listPassedStages } from "../scoring/passed-stages";
import { fulfills } from "../scoring/result";
import { type Attempt, everyClass } from "../scoring/summary";
import { getLabWork, type LabWork } from "./lab-work";

interface Rerun {
  readonly student: Member;
  readonly before: Attempt;
  /** It is missing until the new grade is in. */
  readonly after: Attempt | undefined;
  /**
   * - `outdated`, `waiting`: no re-grade has been queued, or its grade has not arrived
   * - `gained`, `improved`: the re-grade completes the assignment, or passes another of its stages
   * - `kept`: the re-grade loses a pass or a stage, and the old grade still counts
   * - `lowered`: the same, but an instructor has chosen the new grade
   */
  readonly change: "outdated" | "waiting" | "same" | "gained" | "improved" | "kept" | "lowered";
}

function compareGrades(before: Attempt, after: Attempt, assignment: Assignment): Rerun["change"] {
  const passedBefore = fulfills(before, assignment);
  const passesNow = fulfills(after, assignment);
  const worse = before.isReplaced ? "lowered" : "kept";
  if (passedBefore) return passesNow ? "same" : worse;
  if (passesNow) return "gained";
  const earlier = listPassedStages(assignment.assignedStages, [before]);
  const current = listPassedStages(assignment.assignedStages, [after]);
  if (earlier.some((stage) => !current.includes(stage))) return worse;
  return current.length > earlier.length ? "improved" : "same";
}

/**
 * The ids of the labs that have changed since a student of the class submitted to them. The caller
 * has checked access.
 */
export async function listChangedLabs(
  { db, catalog }: ClassSite,
  classId: string,
): Promise<string[]> {
  const graded = await db.submission.groupBy({
    by: ["lab", "labVersion"],
    where: { user: { memberships: { some: { classId, ...listedStudents } } } },
  });
  const outdated = graded.filter(({ lab, labVersion }) => {
    const current = catalog.labs.get(lab);
    return current !== undefined && current.version !== labVersion;
  });
  return [...new Set(outdated.map(({ lab }) => lab))];
}

/**
 * Lists every attempt that another version of the lab graded, with the state of its re-grade. Any
 * of them may be the student's best one under today's tests.
 */
export async function loadReruns(
  { db }: ClassSite,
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

  function describeRerun(student: Member, before: Attempt, attempts: readonly Attempt[]): Rerun {
    const rerunId = rerunIds.get(before.id);
    const after = attempts.find(({ id }) => id === rerunId);
    if (after) return { student, before, after, change: compareGrades(before, after, assignment) };
    // A re-grade that the site failed to grade has to be queued again.
    const isQueued = rerunId !== undefined && !errors.has(rerunId);
    return { student, before, after, change: isQueued ? "waiting" : "outdated" };
  }

  const isOldOriginal = (attempt: Attempt): boolean =>
    attempt.lab === lab.id && attempt.version !== lab.version && !attempt.regraded;
  return students.flatMap(({ student, attempts }) =>
    attempts.filter(isOldOriginal).map((before) => describeRerun(student, before, attempts)),
  );
}

/** For the staff: the old and the new result of each such attempt at an assignment's lab. */
export async function getRegrades(scope: Scope, assignmentId: string) {
  const work = await getLabWork(scope, assignmentId);
  const { lab, assignment } = work;
  const replaced = work.students.flatMap(({ attempts }) => attempts.filter((it) => it.isReplaced));
  const rows = await loadReruns(scope, scope.classId, work);
  // A deleted account's score stays, but there is no code to run again.
  const withoutCode = work.students
    .filter(({ student, result }) => student.accountDeletedAt !== null && result.earned > 0)
    .map(({ student }) => student);
  return { lab, assignment, rows, replacedIds: replaced.map(({ id }) => id), withoutCode };
}
