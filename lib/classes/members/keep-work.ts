/** Gives a class its own copy of what its scores need of an account that is being deleted. */
import { newId } from "@/lib/db/sql";
import type { ClassSite, Membership } from "../model/access";
import { type Assignment, loadAssignments } from "../model/assignments";
import { isLabWork, labIdOf } from "../model/kinds";
import { deletedAttempt, type KeptWork } from "../scoring/kept-work";
import type { Run } from "../scoring/mission-runs";
import { seal } from "../scoring/seal";
import { loadClassRecords, loadStudentWork, type StudentWork } from "../scoring/student-work";
import type { LabSummary } from "../scoring/summary";

/** It also deletes the entry's attempts at missions, which hold the student's commands and code. */
export async function keepWork(site: ClassSite, entry: Membership): Promise<void> {
  const { db, gradeKey } = site;
  const assignments = await loadAssignments(site, entry.classId);
  const basis = { class: entry.class, assignments, now: Date.now() };
  // The work of an earlier account is kept already.
  const students = [{ ...entry, accountDeletedAt: null }];
  const records = await loadClassRecords(site, basis, students);
  const [work] = await loadStudentWork(site, basis, records, students, undefined);

  const id = newId();
  const sealed = seal(gradeKey, id, "kept", selectAssigned(work!, assignments));
  await db.keptWork.create({ data: { id, memberId: entry.id, work: sealed } });
  await db.missionRun.deleteMany({ where: { draw: { memberId: entry.id } } });
}

/** The student's work outside the class's assignments is their own, and is not kept. */
function selectAssigned(work: StudentWork, assignments: readonly Assignment[]): KeptWork {
  const lessons = assignments.flatMap((each) => (each.kind === "lesson" ? each.lesson : []));
  const labs = new Set(assignments.flatMap((each) => (isLabWork(each) ? each.lab : [])));
  const references = assignments.flatMap((each) => labIdOf(each) ?? []);
  const summaries = Object.entries(work.labs).filter(([lab]) => labs.has(lab));
  return {
    labs: Object.fromEntries(summaries.map(([lab, summary]) => [lab, closeSummary(summary)])),
    runs: [...(work.runs?.values() ?? [])].flat().map(closeRun),
    readAt: Object.fromEntries(lessons.map((id) => [id, work.findReadAt(id)])),
    openedReferenceAt: Object.fromEntries(
      references.map((lab) => [lab, work.findOpenedReferenceAt(lab)]),
    ),
    savedAt: work.savedAt,
  };
}

function closeSummary({ attempts, lastAt, milestones }: LabSummary): LabSummary {
  return {
    attempts,
    lastAt,
    latest: deletedAttempt,
    milestones: milestones.map((each) => ({ ...each, id: deletedAttempt })),
  };
}

/** A run without a verdict can never get one now, so no score may wait for it. */
function closeRun(run: Run): Run {
  const hasVerdict = run.state === "passed" || run.state === "failed";
  const state = hasVerdict ? run.state : "unfinished";
  return { ...run, id: deletedAttempt, state, isOpenEnded: false };
}
