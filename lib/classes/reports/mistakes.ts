/**
 * Explains failed attempts by comparing their failures with those of the lab's mutants. A mutant is
 * the reference solution with one typical mistake.
 */
import type { Member } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import type { CatalogLab } from "../model/catalog";
import { findFirstFailure, type StageFailure } from "../scoring/failures";
import type { Attempt } from "../scoring/summary";
import type { FailureDigests } from "../scoring/symptoms";
import { listAttemptsBeforePass } from "./help";
import type { LabWork } from "./lab-work";

/** How a lab's starter and its mutants fail. */
export interface KnownFailures {
  readonly starter: FailureDigests;
  readonly mutants: readonly { readonly mistake: string; readonly symptoms: FailureDigests }[];
}

/** An attempt's first failure within the assigned stages. */
export interface FirstFailure extends Pick<StageFailure, "test" | "symptoms"> {
  /** The version of the lab that graded the attempt. */
  readonly version: string;
}

function findFailed(attempt: Attempt, stages: readonly string[]): FirstFailure | undefined {
  const failure = findFirstFailure(attempt, stages);
  return failure && { ...failure, version: attempt.version };
}

/** The failures that `listCommonMistakes` tries to explain. */
export function listFailed({ students }: LabWork): FirstFailure[] {
  return students.flatMap(({ assignment, attempts }) => {
    const stages = listAssignedStages(assignment);
    const beforePass = listAttemptsBeforePass(attempts, assignment);
    return beforePass.flatMap((attempt) => findFailed(attempt, stages) ?? []);
  });
}

/**
 * Returns the mistakes that would explain a failure. There are several if the tests cannot tell
 * them apart. A mutant fits if it fails the blocking test with the same message and values, and
 * fails no test of that stage that the student passes. Of those, the ones that explain the most
 * failures are returned.
 */
export function findLikelyMistakes(
  lab: CatalogLab,
  failed: FirstFailure,
  known: KnownFailures,
): string[] {
  const { test: blocker, symptoms = {} } = failed;
  const test = lab.tests.find(({ id }) => id === blocker);
  // A hidden test does not report how it failed, so there is nothing to compare. The mutants'
  // failures also apply only to the lab's current version.
  if (!test || test.hidden || failed.version !== lab.version) return [];
  const stageTests = lab.tests
    .filter(({ group, hidden }) => group === test.group && !hidden)
    .map(({ id }) => id);

  /**
   * Counts the attempt's failures that other code has too. It is zero if that code does not fit.
   */
  function countExplained(other: FailureDigests): number {
    const failedTests = stageTests.filter((id) => other[id]);
    const failsBlockerAlike = other[blocker] === symptoms[blocker];
    const studentFailsThemToo = failedTests.every((id) => symptoms[id]);
    if (!failsBlockerAlike || !studentFailsThemToo) return 0;
    return failedTests.filter((id) => other[id] === symptoms[id]).length;
  }

  const most = Math.max(0, ...known.mutants.map((mutant) => countExplained(mutant.symptoms)));
  // If the starter explains as much, the student has not written this code yet.
  if (most <= countExplained(known.starter)) return [];
  return known.mutants
    .filter((mutant) => countExplained(mutant.symptoms) === most)
    .map(({ mistake }) => mistake);
}

interface StudentWithMistake {
  readonly student: Member;
  readonly assignmentId: string;
  /** The student's latest attempt with the mistake. */
  readonly attemptId: string;
  /** The test that the mistake failed no longer blocks the student. */
  readonly fixed: boolean;
}

export interface CommonMistake {
  /** One mistake, or several that the tests cannot tell apart. */
  readonly mistakes: readonly string[];
  readonly students: readonly StudentWithMistake[];
}

/** The most frequent mistake comes first. Each student counts once for a mistake. */
export function listCommonMistakes(
  { lab, students }: LabWork,
  known: KnownFailures,
): CommonMistake[] {
  const studentsByMistakes = new Map<string, Map<string, StudentWithMistake>>();
  for (const { student, assignment, attempts, result } of students) {
    const stages = listAssignedStages(assignment);
    for (const attempt of listAttemptsBeforePass(attempts, assignment)) {
      const failed = findFailed(attempt, stages);
      if (!failed) continue;
      const key = findLikelyMistakes(lab, failed, known).join("\n");
      if (key === "") continue;
      const byStudent = studentsByMistakes.get(key) ?? new Map<string, StudentWithMistake>();
      const fixed = result.settled || findFailed(attempts.at(-1)!, stages)?.test !== failed.test;
      byStudent.set(student.id, {
        student,
        assignmentId: assignment.id,
        attemptId: attempt.id,
        fixed,
      });
      studentsByMistakes.set(key, byStudent);
    }
  }
  return [...studentsByMistakes]
    .map(([key, byStudent]) => ({ mistakes: key.split("\n"), students: [...byStudent.values()] }))
    .sort((a, b) => b.students.length - a.students.length);
}
