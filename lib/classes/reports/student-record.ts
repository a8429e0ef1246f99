import { loadStudentChanges } from "../history/list";
import { requireStudent, type Scope } from "../model/access";
import { isLabWork, labIdOf } from "../model/kinds";
import { loadGradebook, workOf } from "../scoring/gradebook";
import { loadAttempts } from "../scoring/visible-attempts";
import { weightedTotalsOf } from "../scoring/weighted-totals";
import { loadComments } from "./threads";

/** Everything that a class knows about a student. Students and staff see the same data. */
export async function getStudentRecord(scope: Scope, memberId: string) {
  const { me, student } = await requireStudent(scope, { id: memberId });
  const book = await loadGradebook(scope, me.class, student);
  const [row] = book.rows;
  const work = workOf(book, row);
  // Only the attempts at assigned labs are listed. Missions are left out, because their submissions
  // include the student's private practice, which the class must not see.
  const assigned = work.flatMap(({ assignment }) => (isLabWork(assignment) ? assignment.lab : []));
  const attemptsByUser = await loadAttempts(scope, me.class, [student]);
  // The map has at most one entry, which is this student's.
  const [attempts = []] = attemptsByUser.values();
  const changes = await loadStudentChanges(scope, me, memberId);
  return {
    student,
    work,
    now: book.now,
    categories: book.categories,
    ...weightedTotalsOf(book.categories, book.assignments, row?.results ?? []),
    lastSeen: row?.lastSeen ?? null,
    attempts: attempts.filter(({ lab }) => assigned.includes(lab)),
    comments: await loadComments(scope, book.assignments, { memberIds: [memberId] }),
    changes,
    adjustments: changes.flatMap(({ adjustments }) => adjustments),
    instructors: await scope.db.classMember.findMany({
      where: { classId: scope.classId, role: "instructor", userId: { not: null } },
      select: { name: true },
    }),
  };
}

export type StudentRecord = Awaited<ReturnType<typeof getStudentRecord>>;

/** A student's assignments of one lab with their results, by due date. */
export function listWorkInLab({ work }: StudentRecord, lab: string): StudentRecord["work"] {
  return work.filter(({ assignment }) => labIdOf(assignment) === lab);
}
