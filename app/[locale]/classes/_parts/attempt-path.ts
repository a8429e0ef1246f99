/** The name of the query parameter that chooses the assignment by which an attempt is judged. */
export const assignmentParam = "assignment";

/** The page of an attempt as work on one assignment, below the class's path. */
export function getAttemptPath(attemptId: string, assignmentId: string): string {
  return `/attempts/${attemptId}?${assignmentParam}=${assignmentId}`;
}
