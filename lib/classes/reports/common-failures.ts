/** The failures that most students of a class have met lately. */
import { greatest, groups } from "d3-array";
import type { Scope } from "../model/access";
import { listAssignedStages } from "../model/assigned-stages";
import type { CatalogLab } from "../model/catalog";
import { isLabWork } from "../model/kinds";
import { findFirstFailure } from "../scoring/failures";
import { type Gradebook, workOf } from "../scoring/gradebook";
import { loadAttempts } from "../scoring/visible-attempts";
import { listAttemptsBeforePass } from "./help";
import { loadComments } from "./threads";

/** One student's submission or question with a failure. */
interface Sighting {
  readonly memberId: string;
  readonly lab: string;
  readonly test: string;
  /** Only a submission can be an example, because a question's code is for the staff alone. */
  readonly example?: { readonly attemptId: string; readonly symptom: string };
}

export interface CommonFailure extends Pick<Sighting, "test"> {
  /** A submission that fails the test in the commonest way. */
  readonly attemptId: string | undefined;
  readonly lab: CatalogLab;
  readonly students: number;
}

/**
 * The commonest comes first.
 * @param book the class's, which only its staff can load
 */
export async function listCommonFailures(
  scope: Scope,
  book: Gradebook,
  since: number,
): Promise<CommonFailure[]> {
  const sightings = [
    ...(await listSubmitted(scope, book, since)),
    ...(await listAsked(scope, book, since)),
  ];
  const countStudents = (some: readonly Sighting[]): number =>
    new Set(some.map(({ memberId }) => memberId)).size;
  const failures = groups(sightings, ({ lab, test }) => `${lab} ${test}`).flatMap(([, ofTest]) => {
    const submitted = ofTest.filter(({ example }) => example);
    const bySymptom = groups(submitted, ({ example }) => example?.symptom).map(
      ([, alike]) => alike,
    );
    const attemptId = greatest(bySymptom, countStudents)?.at(-1)?.example?.attemptId;
    const { lab: id, test } = ofTest[0]!;
    const lab = scope.catalog.labs.get(id);
    return lab ? { lab, test, attemptId, students: countStudents(ofTest) } : [];
  });
  return failures.sort((a, b) => b.students - a.students);
}

async function listSubmitted(scope: Scope, book: Gradebook, since: number): Promise<Sighting[]> {
  const active = book.rows.filter(({ lastSeen }) => Number(lastSeen) >= since);
  const students = active.map(({ student }) => student);
  const attemptsByUser = await loadAttempts(scope, book.class, students);
  return active.flatMap((row) =>
    workOf(book, row).flatMap(({ assignment }) => {
      if (!isLabWork(assignment)) return [];
      const { lab } = assignment;
      const own = attemptsByUser.get(row.student.userId ?? "") ?? [];
      const ofLab = own.filter((attempt) => attempt.lab === lab);
      return listAttemptsBeforePass(ofLab, assignment).flatMap((attempt) => {
        const failure = findFirstFailure(attempt, listAssignedStages(assignment));
        if (!failure?.isBegun || attempt.at < since) return [];
        const { test, symptoms } = failure;
        const example = { attemptId: attempt.id, symptom: symptoms?.[test] ?? "" };
        return { memberId: row.student.id, lab, test, example };
      });
    }),
  );
}

async function listAsked(scope: Scope, book: Gradebook, since: number): Promise<Sighting[]> {
  const comments = await loadComments(scope, book.assignments, { askedSince: new Date(since) });
  return comments.flatMap(({ memberId, request }) =>
    request?.test ? { memberId, ...request } : [],
  );
}
