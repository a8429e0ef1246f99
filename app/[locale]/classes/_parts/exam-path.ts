import type { ExamKind } from "@/lib/db/exam-kinds";

/** The page of an exam or a problem set. @param base the class's own page */
export function pathOfExam(base: string, kind: ExamKind, id: string): string {
  return `${base}/${kind === "problem-set" ? "problem-sets" : "exams"}/${id}`;
}
