/** The state of one round of sending a course's scores, and how the round treats a refusal. */
import type { ClassSite } from "../model/access";
import type { Service } from "./client";
import type { Course } from "./columns";
import { reasonOf, type ServiceError } from "./errors";
import { isCourseConcluded, isRefusal } from "./refusals";
import type { Student } from "./students";

export interface Delivery {
  readonly site: ClassSite;
  readonly course: Course;
  readonly signal: AbortSignal | undefined;
  readonly scoreService: Service;
  /** Undefined if the LMS does not let us read its grades. */
  resultService: Service | undefined;
  readonly students: readonly Student[];
  /** The feedback that this round has read, by {@link cellKey}. */
  readonly comments: Map<string, string>;
  /** The unreadable students, and the requests that the LMS has refused so far, with the reasons. */
  readonly refusals: string[];
  /**
   * The time at which the gradebook was read. It is sent with each score, so that the LMS can
   * discard one that a newer score or a teacher's grade has overtaken.
   */
  timestamp: string;
}

export const cellKey = (url: string, student: Student): string => `${student.id} ${url}`;

/**
 * Sends one request. If the LMS refuses it, this notes and returns the refusal instead of throwing.
 */
export async function tryRequest(
  { course, signal, refusals }: Delivery,
  subject: string,
  request: () => Promise<unknown>,
): Promise<ServiceError | null> {
  signal?.throwIfAborted();
  try {
    await request();
    return null;
  } catch (error) {
    if (!isRefusal(error)) throw error;
    const isTokenRefused = error.url === course.platform.tokenUrl;
    // In these two cases, every other request would be refused too.
    if (isTokenRefused || isCourseConcluded(error)) throw error;
    refusals.push(`${subject}: ${reasonOf(error)}`);
    return error;
  }
}
