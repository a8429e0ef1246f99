/**
 * Publishing a course restarts the server, which then calls this file. It records how the new
 * course affects each class, and fills in the columns that earlier releases left empty.
 */
import { type Job, runJobs } from "../basics/jobs";
import type { ClassSite } from "../model/access";
import { loadAssignments } from "../model/assignments";
import type { Absence } from "../model/given";
import { hasPaper } from "../model/kinds";
import { listEarlierArchives, storeEarlierArchive } from "../scoring/archived-results";
import { markOutdatedGradeCaches } from "../scoring/grade-cache";
import { recordQuestions } from "./changed-questions";
import { completeEarlierDrafts } from "./compat/earlier-drafts";
import { completeEarlierAssignments, completeEarlierExams } from "./compat/earlier-rows";
import { findIncompletePools } from "./incomplete-pools";
import { storeVersions } from "./versions";

/**
 * Runs all of these steps. It changes no score, and is safe to repeat or to run in several
 * processes at once. The first steps throw, because the others depend on them.
 * @returns the later steps that have failed, most of which concern one class
 */
export async function recordPublished(site: ClassSite, signal?: AbortSignal): Promise<Job[]> {
  await markOutdatedGradeCaches(site);
  await completeEarlierAssignments(site);
  await completeEarlierExams(site.db);
  await storeVersions(site);
  const classes = await site.db.class.findMany({ select: { id: true, archivedAt: true } });
  const absences = classes.map(({ id }) => ({
    description: `record the missing work of class ${id}`,
    run: () => recordAbsences(site, id),
  }));
  const archives = (await listEarlierArchives(site)).map((classRow) => ({
    description: `store the results of the archived class ${classRow.id}`,
    run: () => storeEarlierArchive(site, classRow),
  }));
  const drafts = { description: "complete earlier drafts", run: () => completeEarlierDrafts(site) };
  const activeClasses = classes.filter(({ archivedAt }) => archivedAt === null);
  const questions = activeClasses.map(({ id }) => ({
    description: `record the exam questions of class ${id}`,
    run: () => recordQuestions(site, id),
  }));
  return runJobs([...absences, ...archives, drafts, ...questions], signal);
}

/**
 * An absence is a period in which students cannot do an assignment, because the course lacks its
 * work. This starts one for each assignment that has become impossible, and ends it for each one
 * that is possible again.
 */
export async function recordAbsences(site: ClassSite, classId: string): Promise<void> {
  const incomplete = await findIncompletePools(site, classId);
  const now = Date.now();
  for (const assignment of await loadAssignments(site, classId)) {
    const { id, leftOut, absences } = assignment;
    const cannotStart =
      hasPaper(assignment) && incomplete.get(assignment.exam)?.cannotStart === true;
    const isAbsent = leftOut || cannotStart;
    const wasAbsent = absences.some(({ until }) => until === undefined);
    if (isAbsent === wasAbsent) continue;
    const withEnd = ({ from, until = now }: Absence): Absence => ({ until, from });
    const next = isAbsent ? [...absences, { from: now }] : absences.map(withEnd);
    await site.db.assignment.updateMany({
      where: { id },
      data: { absences: JSON.stringify(next) },
    });
  }
}
