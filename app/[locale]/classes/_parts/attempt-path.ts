/** The name of the query parameter that chooses the assignment by which an attempt is judged. */
export const assignmentParam = "assignment";

/** The oral check of an attempt, on one assignment's stages. */
export function getOralCheckPath(attemptId: string, assignmentId: string): string {
  return `/attempts/${attemptId}/oral?${assignmentParam}=${assignmentId}`;
}

/** The page of an attempt as work on one assignment, below the class's path. */
export function getAttemptPath(attemptId: string, assignmentId?: string): string {
  const query = assignmentId ? `?${assignmentParam}=${assignmentId}` : "";
  return `/attempts/${attemptId}${query}`;
}

/** The workspace with a copy of an attempt, which opens on this test. */
export function getCopyPath(attemptId: string, test?: string): string {
  return `/attempts/${attemptId}/workspace${test ? `?${new URLSearchParams({ test })}` : ""}`;
}
