/**
 * Finds where a class no longer matches its course, for example because an assigned lab was changed
 * or removed. The class's pages show this list, and so does the command `update`, which publishes a
 * new version of the course.
 */
import { selectStages } from "@/lib/contract/split-stages";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/course-changes";
import {
  type ClassRow,
  type ClassSite,
  listedStudents,
  requireStaff,
  type Scope,
} from "../model/access";
import { type Assignment, assignmentsOfExam, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { findItem, findLabOf } from "../model/catalog";
import { findTickedKey, loadExams } from "../model/exam";
import { describeOutline, findGivenStage, type AssignedVersion, givenOf } from "../model/given";
import { labItem, missionItem } from "../model/item";
import { examIdOf, mayHaveRuns } from "../model/kinds";
import { findPrompt, nameQuestion } from "../model/question-names";
import { listChangedLabs, loadReruns } from "../reports/regrades";
import { loadAttempts } from "../scoring/visible-attempts";
import { isOver } from "../secrecy/exam-solutions";
import { type ChangedQuestion, findChangedQuestions } from "./changed-questions";
import { findIncompletePools } from "./incomplete-pools";
import { getEntryKey } from "./versions";

export interface CourseProblem {
  readonly kind: "gone" | "lab" | "pool" | "question" | "mission" | "tests";
  readonly assignment: Assignment;
  /** The parts of the course that cause the problem, as keys of `Versions` (see ./versions.ts). */
  readonly causes: readonly string[];
  readonly text: Text;
  readonly question?: ChangedQuestion & { readonly prompt: Text | undefined };
}

/**
 * The key under which `Versions` has the assigned work. A combination of a lab's stages has no
 * version of its own, so it uses the lab's.
 */
function versionKeyOf(assignment: Assignment): string {
  return assignment.kind === "lab" ? labItem(assignment.lab) : assignment.item;
}

function createProblem(
  kind: CourseProblem["kind"],
  assignment: Assignment,
  phrase: (words: typeof messages.en, locale: Locale) => string,
  causes: readonly string[] = [versionKeyOf(assignment)],
): CourseProblem {
  return {
    kind,
    assignment,
    causes,
    text: { en: phrase(messages.en, "en"), zh: phrase(messages.zh, "zh") },
  };
}

/** @param examId limits the list to one exam */
export async function listCourseProblems(scope: Scope, examId?: string): Promise<CourseProblem[]> {
  return findCourseProblems(scope, await requireStaff(scope), examId);
}

/** The caller has checked access. The course does not affect an archived class. */
export async function findCourseProblems(
  site: ClassSite,
  classRow: ClassRow,
  examId?: string,
): Promise<CourseProblem[]> {
  if (classRow.archivedAt) return [];
  const assignments = (await loadAssignments(site, classRow.id)).filter(
    (each) => examId === undefined || examIdOf(each) === examId,
  );
  const offered = assignments.filter(({ leftOut }) => !leftOut);
  const gone = assignments.filter(({ leftOut }) => leftOut);
  return [
    ...(await listPoolProblems(site, classRow, offered)),
    ...(await listQuestionProblems(site, classRow, offered)),
    ...gone.map((each) => createProblem("gone", each, (words) => words.gone)),
    ...offered.flatMap((assignment) => listLabProblems(site, assignment)),
    ...(await listMissionProblems(site, offered)),
    ...(await listTestProblems(site, classRow, offered)),
  ];
}

async function listQuestionProblems(
  site: ClassSite,
  classRow: ClassRow,
  assignments: readonly Assignment[],
): Promise<CourseProblem[]> {
  const found: CourseProblem[] = [];
  for (const exam of await loadExams(site.db, classRow.id)) {
    const [assignment] = assignmentsOfExam(assignments, exam.id);
    if (!assignment) continue;
    const allSections = { ...assignment, section: "" };
    for (const { source, change } of await findChangedQuestions(site, exam)) {
      const prompt = await findPrompt(site.examContent, source);
      const question = { source, change, prompt };
      const name = nameQuestion(source, prompt);
      const isReworded = change === "text" || change === "key-and-prompt";
      const outdatesTicks = isReworded && findTickedKey(exam.tasks, source) !== undefined;
      const phrase = (words: typeof messages.en, locale: Locale) =>
        words.question[change](name[locale]) + (outdatesTicks ? words.tickedKey : "");
      const causes = [getEntryKey({ kind: "question", source })];
      found.push({ ...createProblem("question", allSections, phrase, causes), question });
    }
  }
  return found;
}

/**
 * Reports the exams that can draw missions or questions that the course no longer has. An exam that
 * is over is skipped: nobody will draw from it again, and an instructor who reacted by dropping the
 * task would change the students' scores.
 */
async function listPoolProblems(
  site: ClassSite,
  classRow: ClassRow,
  assignments: readonly Assignment[],
): Promise<CourseProblem[]> {
  const found: CourseProblem[] = [];
  for (const [examId, { missing, cannotStart }] of await findIncompletePools(site, classRow.id)) {
    const [assignment] = assignmentsOfExam(assignments, examId);
    if (!assignment || (await isOver(site.db, examId, Date.now()))) continue;
    const ids = missing.map(({ source }) => source);
    const causes = missing.map(getEntryKey);
    // All sections share the exam's pools.
    const allSections = { ...assignment, section: "" };
    found.push(createProblem("pool", allSections, (words) => words.pool(ids, cannotStart), causes));
  }
  return found;
}

const without = (all: readonly string[], others: readonly string[]): string[] =>
  all.filter((each) => !others.includes(each));

/** The stages that the lab has gained and lost since it was assigned. */
function compareStages(
  assignment: Assignment,
  today: AssignedVersion,
): Record<"added" | "removed", string[]> {
  // The lab's other stages do not concern an assignment of one stage.
  if (assignment.kind === "stage") return { added: [], removed: [] };
  const stages = today.stages.map((id) => findGivenStage(today, id));
  const covered = selectStages(stages, assignment.stages).map(({ id }) => id);
  return {
    added: without(today.stages, covered),
    removed: without(assignment.stages, today.stages),
  };
}

/**
 * Reports a lab whose stages or files have changed, unless an instructor has declined that change.
 */
function listLabProblems({ catalog }: ClassSite, assignment: Assignment): CourseProblem[] {
  const today = givenOf(findItem(catalog, assignment.item) ?? assignment);
  if (assignment.declinedOutline === describeOutline(today)) return [];
  const { added, removed } = compareStages(assignment, today);
  const paths = findLabOf(catalog, assignment)?.files.map(({ path }) => path) ?? [];
  const files = without(assignment.files, paths);
  if (added.length + removed.length + files.length === 0) return [];
  return [createProblem("lab", assignment, (words) => words.lab({ added, removed, files }))];
}

/**
 * Reports the missions that have changed while students had unfinished work on them. The server
 * grades a mission by replaying a recording of the student's run, and a recording may replay
 * differently on a new version.
 */
async function listMissionProblems(
  { db, examContent }: ClassSite,
  assignments: readonly Assignment[],
): Promise<CourseProblem[]> {
  // A draw is one student's variant of a mission. This selects the draws that have runs, none of
  // which the server has replayed yet.
  const runs = { some: {}, every: { submissionId: null, finalReplay: null } };
  const unfinished = { member: listedStudents, runs };
  const found: CourseProblem[] = [];
  const assignmentId = { in: assignments.filter(mayHaveRuns).map(({ id }) => id) };
  const drawn = await db.draw.groupBy({
    by: ["assignmentId", "source"],
    where: { ...unfinished, assignmentId },
  });
  for (const key of drawn) {
    const assignment = assignments.find(({ id }) => id === key.assignmentId);
    const mission = await examContent?.mission(key.source);
    if (!assignment || !mission) continue;
    const onCurrentVersion = { recording: { contains: `"missionVersion":"${mission.version}"` } };
    const count = await db.draw.count({
      where: { ...unfinished, ...key, runs: { ...runs, none: onCurrentVersion } },
    });
    if (count === 0) continue;
    const causes = [missionItem(mission.id)];
    found.push(
      createProblem("mission", assignment, (words) => words.mission(mission.id, count), causes),
    );
  }
  return found;
}

/** Reports the labs whose tests have changed since students' work was graded. */
async function listTestProblems(
  site: ClassSite,
  classRow: ClassRow,
  assignments: readonly Assignment[],
): Promise<CourseProblem[]> {
  const { db, catalog } = site;
  if (!assignments.some((each) => findLabOf(catalog, each) !== undefined)) return [];
  // Loading all attempts is slow, and most classes have no changed lab.
  const changedLabs = await listChangedLabs(site, classRow.id);
  const changed = assignments.flatMap((assignment) => {
    const lab = findLabOf(catalog, assignment);
    return lab && changedLabs.includes(lab.id) ? { assignment, lab } : [];
  });
  if (changed.length === 0) return [];
  const where = { classId: classRow.id, ...listedStudents };
  const members = await db.classMember.findMany({ where, omit: { ltiScores: true } });
  const attempts = await loadAttempts(site, classRow, members);
  const found: CourseProblem[] = [];
  const listed = new Set<string>();
  for (const { assignment, lab } of changed) {
    const students = members
      .filter((student) => appliesTo(assignment, student))
      .map((student) => ({ student, attempts: attempts.get(student.userId ?? "") ?? [] }));
    const reruns = await loadReruns(site, classRow.id, { assignment, lab, students });
    const ids = reruns.flatMap(({ change, before }) => (change === "outdated" ? before.id : []));
    // Several assignments can be stages of the same lab, and one re-grade fixes them all. So an
    // assignment is reported only if it has an attempt that no earlier one has covered.
    const hasUnlistedAttempt = ids.some((id) => !listed.has(id));
    if (!hasUnlistedAttempt) continue;
    for (const id of ids) listed.add(id);
    found.push(createProblem("tests", assignment, (words) => words.tests(ids.length)));
  }
  return found;
}
