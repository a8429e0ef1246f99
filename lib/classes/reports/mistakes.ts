/** Explains failed attempts by comparing their failures with those of the lab's mutants. */
import type { Member } from "../model/access";
import type { CatalogLab } from "../model/catalog";
import type { AttemptOutcome, Symptoms } from "../scoring/outcome";
import { beforePass } from "./help";
import type { LabWork } from "./lab-work";

/** How a lab's starter and its mutants fail. */
export interface KnownFailures {
  readonly starter: Symptoms;
  readonly mutants: readonly { readonly mistake: string; readonly symptoms: Symptoms }[];
}

/**
 * The mistakes that would explain an attempt; several if the tests cannot tell them apart. A mutant
 * fits if it fails the blocking test with the same message and values, and fails nothing in that
 * stage that the student passes. Of those, the ones that explain the most failures win.
 */
export function likelyMistakes(
  lab: CatalogLab,
  attempt: AttemptOutcome,
  known: KnownFailures,
): string[] {
  const { blocker = "", symptoms = {} } = attempt;
  const test = lab.tests.find(({ id }) => id === blocker);
  // Hidden tests do not say how they failed.
  if (!test || test.hidden || attempt.version !== lab.version) return [];
  const stage = lab.tests
    .filter(({ group, hidden }) => group === test.group && !hidden)
    .map(({ id }) => id);
  const shared = (other: Symptoms) =>
    other[blocker] === symptoms[blocker] && stage.every((id) => !other[id] || symptoms[id])
      ? stage.filter((id) => other[id] && other[id] === symptoms[id]).length
      : 0;
  const best = Math.max(0, ...known.mutants.map((mutant) => shared(mutant.symptoms)));
  // Code that is not written yet is not a mistake.
  if (best <= shared(known.starter)) return [];
  return known.mutants
    .filter((mutant) => shared(mutant.symptoms) === best)
    .map(({ mistake }) => mistake);
}

export interface CommonMistake {
  readonly mistakes: readonly string[];
  readonly students: readonly { student: Member; attemptId: string; fixed: boolean }[];
}

/** Most frequent first. Each student counts once for a mistake. */
export function commonMistakes(
  { lab, assignment, students }: LabWork,
  known: KnownFailures,
): CommonMistake[] {
  const found = new Map<string, Map<string, CommonMistake["students"][number]>>();
  for (const { student, attempts, result } of students)
    for (const attempt of beforePass(attempts, assignment)) {
      const key = likelyMistakes(lab, attempt, known).join("\n");
      if (!key) continue;
      const entry = {
        student,
        attemptId: attempt.id,
        fixed: result.blocker?.test !== attempt.blocker,
      };
      found.set(key, new Map(found.get(key)).set(student.id, entry));
    }
  return [...found]
    .map(([key, who]) => ({ mistakes: key.split("\n"), students: [...who.values()] }))
    .sort((a, b) => b.students.length - a.students.length);
}
