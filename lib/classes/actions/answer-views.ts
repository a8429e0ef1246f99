/** Finds the students who have opened a problem set's answers. It stays closed to them. */
import { isPastDue } from "../basics/time";
import type { ClassSite, Member } from "../model/access";
import type { Assignment } from "../model/assignments";

/** Whether a due date would give this student more time after they have seen the answers. */
type ComesAfterAnswers = (assignment: Assignment, student: Member, dueAt: number | null) => boolean;

const cellOf = (assignmentId: string, memberId: string): string => `${assignmentId} ${memberId}`;

export async function loadAnswerViews(
  { db }: ClassSite,
  assignments: readonly Assignment[],
): Promise<ComesAfterAnswers> {
  const problemSets = assignments.filter(({ kind }) => kind === "problem-set");
  const sittings = await db.examSitting.findMany({
    where: { assignmentId: { in: problemSets.map(({ id }) => id) }, reviewedAt: { not: null } },
    select: { assignmentId: true, memberId: true },
  });
  const seen = new Set(sittings.map((each) => cellOf(each.assignmentId, each.memberId)));
  const now = Date.now();
  return (assignment, student, dueAt) =>
    seen.has(cellOf(assignment.id, student.id)) && !isPastDue(now, dueAt);
}
