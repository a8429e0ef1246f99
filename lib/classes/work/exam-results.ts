/**
 * Loads the results of a sitting, which is one student's try at an exam: its tasks with their
 * titles, answers and solutions.
 */
import type { ExamResults, TaskResult, TaskWithSolution } from "@/lib/contract/exam";
import { storeEventually } from "@/lib/db/store-eventually";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { applyGradingRules } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import * as messages from "@/lib/i18n/messages/exam-refusals";
import * as problemSets from "@/lib/i18n/messages/problem-set-refusals";
import { Problem } from "@/lib/i18n/problem";
import { newestFirst } from "../history/entries";
import { type ClassRow, requireStaff, requireStudent, type Scope } from "../model/access";
import { assignmentsOfExam, type ExamAssignment, loadAssignments } from "../model/assignments";
import { appliesTo } from "../model/audience";
import {
  type DrawnQuestion,
  findShownSolution,
  generateToday,
  parseDrawnQuestion,
} from "../model/drawn-questions";
import { getGradingRules } from "../model/draws";
import { isMakeUp, phaseOf } from "../model/exam-clock";
import { withImages } from "../model/question-images";
import { loadExamWork } from "../scoring/exam-work";
import type { KeptWorkOwner } from "../scoring/kept-work";
import { loadRuns } from "../scoring/mission-runs";
import { areAnswersWithheld } from "../secrecy/access";
import type { ResultsReason } from "../secrecy/decide";
import { findSolutionHold } from "../secrecy/exam-solutions";
import { listEntries } from "../model/exam";
import { type OwnExam, releaseResultsIfDue, requireOwnExam } from "./own-exam";

async function describeQuestion(
  scope: Scope,
  result: TaskResult,
  drawn: DrawnQuestion,
  seed: number,
): Promise<TaskWithSolution> {
  const { source, correction } = result;
  const today =
    correction === "full-credit" ? await generateToday(scope.examContent, source, seed) : undefined;
  const shown = findShownSolution(drawn, source, correction, today);
  const question = await withImages(scope, source, drawn.question);
  const solution = await withImages(scope, source, shown ?? drawn.solution);
  const task = { ...result, kind: "question", question, solution } as const;
  return shown ? task : { ...task, isKeyInDoubt: true };
}

async function loadResults(
  scope: Scope,
  classRow: ClassRow,
  assignment: ExamAssignment,
  member: KeptWorkOwner,
  now: number,
): Promise<ExamResults> {
  const runs = await loadRuns(scope, [member]);
  const workOf = await loadExamWork(scope, classRow, [assignment], [member], runs);
  const { sitting, tasks: results } = workOf(member.id, assignment, now);
  const draws = await scope.db.draw.findMany({ where: { sittingId: sitting?.id ?? "" } });
  const tasks: TaskWithSolution[] = [];
  for (const result of results) {
    const draw = draws.find(({ taskId }) => taskId === result.taskId);
    if (!draw) continue;
    const { source, seed } = draw;
    const drawn = parseDrawnQuestion(draw);
    if (drawn) {
      tasks.push(await describeQuestion(scope, result, drawn, seed));
      continue;
    }
    const mission = await scope.examContent?.mission(source);
    const variant = mission && variantOf(applyGradingRules(mission, getGradingRules(draw)), seed);
    tasks.push({
      ...result,
      kind: "mission",
      title: mission?.title ?? { en: source, zh: source },
      seed,
      causes: variant?.causes,
      possibleCauses: variant?.possibleCauses,
    });
  }
  return { score: scoreOfTasks(results), maximum: assignment.points, tasks };
}

/** A student whom the viewer may look at, with their assignment of an exam. */
export async function requireExamOf(scope: Scope, examId: string, memberId: string) {
  const { student } = await requireStudent(scope, { id: memberId });
  const sections = assignmentsOfExam(await loadAssignments(scope, scope.classId), examId);
  const assignment = sections.find((each) => appliesTo(each, student));
  if (!assignment) throw new Problem("not-found");
  return { student, assignment };
}

/** Finds out why the viewer may not see their results. */
async function findRefusalReason(
  { db }: Scope,
  { isTrial, exam, key, sitting, clock }: OwnExam,
  now: number,
): Promise<ResultsReason | "trial" | "missed" | "excused" | "overridden"> {
  if (isTrial) return "trial";
  if (phaseOf(clock, now) === "missed") {
    const where = { ...key, undoneAt: null };
    const adjustment = await db.adjustment.findFirst({ where, orderBy: newestFirst });
    if (!adjustment) return "missed";
    return adjustment.hundredths === null ? "excused" : "overridden";
  }
  const hold = await findSolutionHold(db, exam, now);
  if (hold) return hold;
  // Nothing holds back the exam's solutions in general, so the only reason left is that this
  // student's own time is not over.
  return isMakeUp(sitting) ? "make-up" : "open";
}

async function explainRefusal(scope: Scope, ownExam: OwnExam, now: number): Promise<Problem> {
  const reason = await findRefusalReason(scope, ownExam, now);
  // API clients keep polling as long as they get the code `exam-not-closed`. So the code does not
  // depend on `reason`, which appears only in the details and the message.
  const code =
    ownExam.exam.solutions === "withheld" ? "exam-solutions-withheld" : "exam-not-closed";
  if (ownExam.exam.kind === "problem-set")
    return new Problem(code, { reason }, { en: problemSets.en.hidden, zh: problemSets.zh.hidden });
  return new Problem(code, { reason }, { en: messages.en[reason], zh: messages.zh[reason] });
}

/** Like a lesson's quiz, a problem set would show the answers of an exam that is running. */
async function requireNoExamAsks(scope: Scope, { exam }: OwnExam, now: number) {
  const questions = listEntries(exam.tasks, "question").map((id) => ({ id }));
  if (!(await areAnswersWithheld(scope, scope.viewer, questions, { now }))) return;
  const text = { en: problemSets.en.duringExam, zh: problemSets.zh.duringExam };
  throw new Problem("exam-solutions-withheld", {}, text);
}

/** A student's sitting, which the staff may see at any time. */
export async function getStudentResults(
  scope: Scope,
  examId: string,
  memberId: string,
): Promise<ExamResults> {
  const classRow = await requireStaff(scope);
  const { student, assignment } = await requireExamOf(scope, examId, memberId);
  return loadResults(scope, classRow, assignment, student, Date.now());
}

/**
 * Returns the viewer's own sitting once the exam shows its solutions, and records that they saw
 * them.
 */
export async function openExamResults(scope: Scope, examId: string): Promise<ExamResults> {
  const now = Date.now();
  const ownExam = await requireOwnExam(scope, examId, now);
  if (!ownExam.sitting) throw await explainRefusal(scope, ownExam, now);
  const isReleased = await releaseResultsIfDue(scope, ownExam, now);
  if (!isReleased) throw await explainRefusal(scope, ownExam, now);
  if (ownExam.exam.kind === "problem-set") await requireNoExamAsks(scope, ownExam, now);
  // Marks all of the student's started sittings as reviewed. That includes earlier ones that a
  // make-up exam has replaced, because the student cannot open results for those separately.
  await storeEventually(`the review of the exam ${examId} by ${ownExam.me.id}`, () =>
    scope.db.examSitting.updateMany({
      where: { ...ownExam.key, startedAt: { lte: new Date(now) }, reviewedAt: null },
      data: { reviewedAt: new Date(now) },
    }),
  );
  const results = await loadResults(scope, ownExam.me.class, ownExam.assignment, ownExam.me, now);
  if (!ownExam.isTrial) return results;
  // `runId` links to an attempt's page. A trial by a staff member has no such page.
  return { ...results, tasks: results.tasks.map((task) => ({ ...task, runId: undefined })) };
}
