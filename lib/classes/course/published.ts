/**
 * Publishing a course restarts the server, which then calls this file. It records how the new
 * course affects each class. It also runs the conversions of stored data that need the course.
 */
import { runOnce } from "@/lib/db/upkeep";
import { type Job, runJobs } from "../basics/jobs";
import type { ClassSite } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { installedItem } from "../model/catalog";
import { type Absence, givenBeforeUpgrade } from "../model/given";
import { hasPaper } from "../model/kinds";
import { storeMissingArchives } from "../scoring/archived-results";
import { markOutdatedGradeCaches } from "../scoring/grade-cache";
import { gradeCacheFormat } from "../scoring/seal";
import { recordAllSolutionsOut } from "../secrecy/exam-solutions";
import { recordQuestions } from "./changed-questions";
import { storeDraftStarters } from "./draft-starters";
import { findIncompletePools } from "./incomplete-pools";
import { storeVersions } from "./versions";

/**
 * Runs all of these steps. It changes no score, and is safe to repeat or to run in several
 * processes at once. The first steps throw, because the others depend on them.
 * @returns the later steps that have failed, most of which concern one class
 */
export async function recordPublished(site: ClassSite, signal?: AbortSignal): Promise<Job[]> {
  const { db } = site;
  await runOnce(db, `grade-cache-format-${gradeCacheFormat}`, () => markOutdatedGradeCaches(site));
  await runOnce(db, "exam-solutions-out", () => recordAllSolutionsOut(db));
  await storeMissingSnapshots(site);
  await storeVersions(site);
  const classes = await db.class.findMany({ select: { id: true, archivedAt: true } });
  const absences = classes.map(({ id }) => ({
    description: `record the missing work of class ${id}`,
    run: () => recordAbsences(site, id),
  }));
  const archives = {
    description: "store the results of archived classes",
    run: () => storeMissingArchives(site),
  };
  const drafts = {
    description: "store the starters of drafts",
    run: () => runOnce(db, "draft-starters", () => storeDraftStarters(site)),
  };
  const activeClasses = classes.filter(({ archivedAt }) => archivedAt === null);
  const questions = activeClasses.map(({ id }) => ({
    description: `record the exam questions of class ${id}`,
    run: () => recordQuestions(site, id),
  }));
  return runJobs([...absences, archives, drafts, ...questions], signal);
}

/**
 * Gives each assignment without a snapshot one of the current course, by which it is scored until
 * then. Releases before 1.1 stored none. This runs for every course, because an assignment's work
 * may be missing now and return later.
 */
async function storeMissingSnapshots({ db, catalog }: ClassSite): Promise<void> {
  for (const { item } of await db.assignment.groupBy({ by: ["item"], where: { given: null } })) {
    const installed = installedItem(catalog, item);
    if (!installed) continue;
    const given = JSON.stringify(givenBeforeUpgrade(installed, Date.now()));
    await db.assignment.updateMany({ where: { item, given: null }, data: { given } });
  }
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
