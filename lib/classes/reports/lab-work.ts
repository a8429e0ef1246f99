import { Problem } from "@/lib/i18n/problem";
import type { Scope } from "../model/access";
import { findLabOf } from "../model/catalog";
import { columnOf, getGradebook } from "../scoring/gradebook";
import { loadAttempts } from "../scoring/visible-attempts";

/**
 * Loads every student's attempts at the lab of one assignment. Only the staff may call it.
 * @param allSections adds the students who have another section's assignment of the same work
 */
export async function getLabWork(scope: Scope, assignmentId: string, { allSections = false } = {}) {
  const book = await getGradebook(scope);
  const assignment = book.assignments.find(({ id }) => id === assignmentId);
  const lab = assignment && findLabOf(scope.catalog, assignment);
  if (!assignment || !lab) throw new Problem("not-found");
  const included = allSections
    ? book.assignments.filter(({ item }) => item === assignment.item)
    : [assignment];
  const column = included.flatMap((own) =>
    columnOf(book, own.id).map((cell) => ({ ...cell, assignment: own })),
  );
  const attempts = await loadAttempts(
    scope,
    book.class,
    column.map(({ student }) => student),
    lab.id,
  );
  return {
    assignment,
    lab,
    now: book.now,
    /** Each student has their own assignment, because sections can have different stages of it. */
    students: column.map((each) => ({
      ...each,
      attempts: attempts.get(each.student.userId ?? "") ?? [],
    })),
  };
}

export type LabWork = Awaited<ReturnType<typeof getLabWork>>;
