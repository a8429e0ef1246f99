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
  /** The same for the sightings of one kind that fail in the same way. */
  readonly symptom: string;
  readonly example: { readonly attemptId: string } | { readonly requestId: string };
}

export interface CommonFailure extends Pick<Sighting, "test" | "example"> {
  readonly lab: CatalogLab;
  readonly students: number;
}

/**
 * The commonest comes first. Its example fails in the way in which most students' code does.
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
    const bySymptom = groups(ofTest, ({ symptom }) => symptom).map(([, alike]) => alike);
    const { lab: id, test, example } = greatest(bySymptom, countStudents)!.at(-1)!;
    const lab = scope.catalog.labs.get(id);
    return lab ? { lab, test, example, students: countStudents(ofTest) } : [];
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
        const example = { attemptId: attempt.id };
        return { memberId: row.student.id, lab, test, symptom: symptoms?.[test] ?? "", example };
      });
    }),
  );
}

async function listAsked(scope: Scope, book: Gradebook, since: number): Promise<Sighting[]> {
  const request = { createdAt: { gte: new Date(since) }, test: { not: "" } };
  const comments = await loadComments(scope, book.assignments, { request });
  return comments.map(({ memberId, requestId, request: asked }) => {
    const { lab, test, fingerprint } = asked!;
    return { memberId, lab, test, symptom: fingerprint, example: { requestId: requestId! } };
  });
}
