/**
 * Readers practice with the lessons' quizzes and with generated questions, and an exam may ask the
 * same ones. Their answers are then withheld while it runs.
 */
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { timedExams } from "@/lib/db/exam-kinds";
import { readPool } from "../model/json-columns";
import { isExamRunning } from "./running-exams";
import { loadStanding } from "./standing";

/**
 * Whether an exam that may ask any of these questions is running for a visitor. Pass all questions
 * of a kind and withhold them together, because withholding only some would reveal the exam's pools.
 * @param findViewer is called only if some exam has such a question
 */
export async function areAnswersWithheld(
  db: Database,
  findViewer: () => Promise<Viewer | null>,
  questions: readonly { readonly id: string }[],
  now = new Date(),
): Promise<boolean> {
  const ids = new Set(questions.map(({ id }) => id));
  const tasks = await db.examTask.findMany({
    where: { kind: "question", exam: { ...timedExams, class: { archivedAt: null } } },
    select: { examId: true, pool: true },
  });
  const asking = tasks.filter(({ pool }) => readPool(pool)?.some((id) => ids.has(id)));
  const examIds = [...new Set(asking.map(({ examId }) => examId))];
  if (examIds.length === 0) return false;

  const viewer = await findViewer();
  if (viewer) {
    const { asStudent, isTrusted } = await loadStanding(db, viewer);
    if (await isExamRunning(db, asStudent, now, examIds)) return true;
    if (isTrusted) return false;
  }
  return isExamRunning(db, "all-students", now, examIds);
}
