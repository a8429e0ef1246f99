/**
 * An open problem is a lab's optional task whose result is a score, compared with baseline
 * solutions.
 */
import { Problem } from "@/lib/i18n/problem";
import type { Scope } from "../model/access";
import { getLabWork } from "./lab-work";

/**
 * For the staff: each student's latest score for the open problem of an assignment's lab, sorted by
 * its lead over the best baseline. The list uses the latest score and not the best, because scores
 * vary with the random seed. Using the best would reward resubmitting until a seed is lucky.
 */
export async function listScores(scope: Scope, assignmentId: string) {
  const { lab, students } = await getLabWork(scope, assignmentId, { allSections: true });
  if (!lab.openProblem) throw new Problem("not-found");
  const rows = students.flatMap(({ student, attempts }) => {
    const scored = attempts.flatMap(({ id, at, score, regraded }) =>
      score ? { attemptId: id, at, ...score, regraded } : [],
    );
    const latest = scored.at(-1);
    const submissions = scored.filter(({ regraded }) => !regraded).length;
    return latest ? { student, ...latest, submissions } : [];
  });
  return { title: lab.openProblem.title, rows: rows.sort((a, b) => b.lead - a.lead) };
}
