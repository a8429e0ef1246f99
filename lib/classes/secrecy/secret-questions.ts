/**
 * A question that is for exams only is secret, because no lesson shows it. It stops being secret if
 * the course publishes it, or if an exam releases its solution. This file finds both cases.
 *
 * A fixed question has the same text and answer for every student, unlike a generated one. So its
 * solution in one exam gives away the answer in every other exam that uses it.
 */
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import { timedExams } from "@/lib/db/exam-kinds";
import { splitIntoBatches } from "../basics/batches";
import { requireStaff, type Scope } from "../model/access";
import { type Exam, listEntries, loadExams, requireExam, type Task } from "../model/exam";
import type { ExamContent } from "../model/exam-content";
import { readSecretQuestions } from "../model/json-columns";
import { areSolutionsShown, isOver } from "./exam-solutions";

interface ClassFilter {
  archivedAt?: null;
  members?: { some: { userId: string; role: string } };
}

/**
 * Lists the tasks' questions that are for exams only now, or that are in `earlier`.
 * @param earlier the questions that were recorded as secret before
 */
export async function listSecretQuestions(
  content: ExamContent | undefined,
  tasks: readonly Pick<Task, "kind" | "pool">[],
  earlier: readonly string[] = [],
): Promise<string[]> {
  const secret = new Set(earlier);
  const questions = (await content?.generators()) ?? [];
  for (const { id, examOnly } of questions) if (examOnly) secret.add(id);
  return listEntries(tasks, "question").filter((id) => secret.has(id));
}

/** The exam's questions that were for exams only, and that the course now shows to its readers. */
export async function listExposedQuestions(
  content: ExamContent | undefined,
  { secretQuestions }: Exam,
): Promise<string[]> {
  const questions = (await content?.generators()) ?? [];
  const published = new Set(questions.filter(({ examOnly }) => !examOnly).map(({ id }) => id));
  return secretQuestions.filter((id) => published.has(id));
}

const listFixedQuestions = ({ tasks }: Exam): string[] =>
  listEntries(tasks, "question").filter(isFixedQuestion);

/** The other exams of these classes whose pools share a fixed question with this one. */
async function findOverlappingExams(
  { db, classId }: Scope,
  examId: string,
  classes: ClassFilter,
): Promise<Exam[]> {
  const own = new Set(listFixedQuestions(await requireExam(db, classId, examId)));
  if (own.size === 0) return [];
  const others = (await loadExamsOf(db, classes)).filter(({ id }) => id !== examId);
  return others.filter((exam) => listFixedQuestions(exam).some((id) => own.has(id)));
}

async function loadExamsOf(db: Scope["db"], classes: ClassFilter): Promise<Exam[]> {
  const exams: Exam[] = [];
  for (const { classId } of await db.exam.groupBy({ by: ["classId"], where: { class: classes } }))
    exams.push(...(await loadExams(db, classId)));
  return exams;
}

/** The titles of the viewer's unfinished exams that this exam's solutions could give away. */
export async function listEndangeredExams(scope: Scope, examId: string): Promise<string[]> {
  await requireStaff(scope);
  const members = { some: { userId: scope.viewer.id, role: "instructor" } };
  const overlapping = await findOverlappingExams(scope, examId, { archivedAt: null, members });
  const titles: string[] = [];
  for (const { id, title } of overlapping)
    if (!(await isOver(scope.db, id, Date.now()))) titles.push(title);
  return titles;
}

/**
 * The fixed questions that this class's other work asks, where one of the two is a problem set. A
 * problem set shows its answers by itself, and so gives away every other use of its questions.
 *
 * Students of different classes talk to each other, so the secret questions of the other running
 * classes count too, where one is a problem set and the other an exam. Classes may share homework.
 */
export async function findQuestionsSharedWithSets(
  scope: Scope,
  { id, kind }: Partial<Pick<Exam, "id" | "kind">>,
): Promise<Set<string>> {
  await requireStaff(scope);
  const others = (await loadExams(scope.db, scope.classId)).filter((other) => other.id !== id);
  const sharing = others.filter((other) => kind === "problem-set" || other.kind === "problem-set");
  const elsewhere = await scope.db.exam.findMany({
    where: {
      classId: { not: scope.classId },
      class: { archivedAt: null },
      assignments: { some: kind === "problem-set" ? timedExams : { kind: "problem-set" } },
    },
    select: { secretQuestions: true },
  });
  const secret = elsewhere.flatMap((other) => readSecretQuestions(other.secretQuestions));
  return new Set([...sharing.flatMap(listFixedQuestions), ...secret.filter(isFixedQuestion)]);
}

/**
 * The fixed questions whose answer an exam has released. All classes count, because students repeat
 * a term and talk to each other.
 * @param examId limits the search to the other exams that share a question with this one
 */
export async function findReleasedQuestions(scope: Scope, examId?: string): Promise<Set<string>> {
  await requireStaff(scope);
  const { db } = scope;
  const allClasses: ClassFilter = {};
  const exams = examId
    ? await findOverlappingExams(scope, examId, allClasses)
    : await loadExamsOf(db, allClasses);
  const releasedIds: string[] = [];
  for (const exam of exams) {
    // A site has many problem sets, so those count only once somebody has been offered their answers.
    const mayBeShown = !exam.wereSolutionsOut && exam.kind !== "problem-set";
    const isShown = mayBeShown && (await areSolutionsShown(db, exam, Date.now()));
    if (exam.wereSolutionsOut || isShown) releasedIds.push(exam.id);
  }

  const released = new Set<string>();
  for (const batch of splitIntoBatches(releasedIds, 250)) {
    const where = { task: { examId: { in: batch } }, member: { role: "student" } };
    for (const { source } of await db.draw.groupBy({ by: ["source"], where }))
      if (isFixedQuestion(source)) released.add(source);
  }
  return released;
}
