import { Problem } from "@/lib/i18n/problem";
import type { Scope } from "../model/access";
import type { Assignment } from "../model/assignments";
import { type CatalogLab, findLabOf } from "../model/catalog";
import { columnOf, getGradebook, type Gradebook } from "../scoring/gradebook";
import { loadAttempts } from "../scoring/visible-attempts";

/** Loads the gradebook, and finds an assignment of a lab in it. Only the staff may call it. */
export async function getLabAssignment(
  scope: Scope,
  assignmentId: string,
  loaded?: Gradebook,
): Promise<{ book: Gradebook; assignment: Assignment; lab: CatalogLab }> {
  const book = loaded ?? (await getGradebook(scope));
  const assignment = book.assignments.find(({ id }) => id === assignmentId);
  const lab = assignment && findLabOf(scope.catalog, assignment);
  if (!assignment || !lab) throw new Problem("not-found");
  return { book, assignment, lab };
}

interface LabWorkOptions {
  /** Adds the students who have another section's assignment of the same work. */
  readonly allSections?: boolean;
  /** The class's gradebook, if the caller has already loaded it. */
  readonly book?: Gradebook;
}

/** Loads every student's attempts at the lab of one assignment. Only the staff may call it. */
export async function getLabWork(scope: Scope, assignmentId: string, options: LabWorkOptions = {}) {
  const { book, assignment, lab } = await getLabAssignment(scope, assignmentId, options.book);
  const included = options.allSections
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
