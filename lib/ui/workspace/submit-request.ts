/**
 * A student can press "Submit" on another page, but only the lab's page has their code. The request
 * waits in memory while that page opens, so no link, reload or bookmark can submit anything.
 */
let requested: string | undefined;

export function requestSubmission(assignment: string): void {
  requested = assignment;
}

/** Returns the id of the assignment that the student has asked to submit, only once. */
export function takeSubmitRequest(): string | undefined {
  const assignment = requested;
  requested = undefined;
  return assignment;
}
