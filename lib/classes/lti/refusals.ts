/**
 * Classifies an LMS's errors. A refusal means that the LMS is working, but has rejected the
 * request. It can concern one student's score, a column of the LMS's gradebook, or the whole
 * course.
 */
import { ServiceError } from "./errors";

/** Moodle answers 500 to a score for a grade that a teacher has locked. */
const mayBeLocked = ({ status, url }: ServiceError): boolean =>
  status === 500 && new URL(url).pathname.endsWith("/scores");

export const isRefusal = (error: unknown): error is ServiceError =>
  error instanceof ServiceError &&
  ([400, 401, 403, 404, 409, 412, 422].includes(error.status) || mayBeLocked(error));

/** The LMS refuses a token for the service, or refuses the service to the token that it gave. */
export const lacksScope = (error: ServiceError, tokenUrl: string): boolean =>
  error.url === tokenUrl ? error.message.includes("invalid_scope") : error.status === 401;

// Canvas answers 422 in all of the following cases, so only its text tells them apart.
const isRefusalWithText = (error: unknown, text: RegExp): boolean =>
  isRefusal(error) && error.status === 422 && text.test(error.message);

export const isCourseConcluded = (error: unknown): boolean =>
  isRefusalWithText(error, /course has concluded/);

export const isOutOfAttempts = (error: unknown): boolean =>
  isRefusalWithText(error, /allowed attempts/);

export const isUnpublished = (error: unknown): boolean => isRefusalWithText(error, /unpublished/);

/** These statuses usually concern the whole column, but an LMS may use them for one student. */
export const mayConcernColumn = (error: ServiceError): boolean =>
  [401, 403, 404, 412].includes(error.status);
