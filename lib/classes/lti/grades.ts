/**
 * Decides when each LMS course gets its scores, through LTI Assignment and Grade Services 2.0.
 * Every minute, a loop compares the gradebook with the scores that the LMS has accepted, and sends
 * the difference (./scores.ts). So the code that changes a score does not have to notify the LMS,
 * and the scores catch up by themselves after an outage.
 */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { runJobs } from "../basics/jobs";
import { dayMs } from "../basics/time";
import { type ClassSite, requireInstructor, type Scope } from "../model/access";
import type { Course } from "./columns";
import { chosenCourses, type CourseChoice } from "./connections";
import { reasonOf } from "./errors";
import { type Round, sendScores } from "./scores";
import { withLock } from "./tickets";
import { releaseTypedGrades } from "./typed-grades";

const intervalMs = 60_000;
const hourMs = 60 * 60_000;
const longestWaitMs = hourMs;
/** If a process dies while sending, another takes over after this long. */
const leaseMs = 15 * 60_000;

export async function sendDueGrades(
  site: ClassSite,
  now: number,
  signal?: AbortSignal,
): Promise<void> {
  const due = await site.db.ltiCourse.findMany({
    where: { syncAt: { lte: new Date(now) } },
    include: { platform: true, class: true },
  });
  const unfinished = due.filter((course) => !isFinished(course, course.class.archivedAt, now));
  const jobs = unfinished.map((course) => ({
    description: `send the grades of class ${course.classId} to its LMS`,
    run: () => claimAndSync(site, course, now, signal),
  }));
  await runJobs(jobs, signal);
}

/** Of several processes, only the one that moves `syncAt` sends the scores. */
async function claimAndSync(
  site: ClassSite,
  course: Course,
  now: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { id, syncAt, syncedAt } = course;
  const claimed = await site.db.ltiCourse.updateMany({
    where: { id, syncAt },
    data: { syncAt: new Date(now + leaseMs) },
  });
  // The first round of each hour looks for typed grades in all cells.
  const readsAll = Math.floor(Number(syncedAt) / hourMs) !== Math.floor(now / hourMs);
  if (claimed.count === 1) await sync(site, course, now, { readsAll, signal });
}

/**
 * An archived class is finished once its final grades have arrived, or have been refused for a day.
 */
function isFinished({ syncedAt, error }: Course, archivedAt: Date | null, now: number): boolean {
  if (archivedAt === null) return false;
  const hasSentFinalGrades = syncedAt !== null && syncedAt > archivedAt;
  if (!hasSentFinalGrades) return false;
  const wasRefused = Boolean(error);
  return !wasRefused || now - archivedAt.getTime() > dayMs;
}

export async function sendGradesNow(scope: Scope, choice: CourseChoice): Promise<void> {
  await requireInstructor(scope);
  const errors: (string | null)[] = [];
  for (const course of await chosenCourses(scope, choice))
    errors.push(await sync(scope, course, Date.now(), { readsAll: true }));
  const reason = errors.find(Boolean);
  if (reason) throw new Problem("lti-unreachable", { reason });
}

export const replaceSchema = z.object({
  courseId: z.string().max(200),
  digest: z.string().max(200),
});

/** Replaces the grades that were typed in the LMS, as the instructor saw them, with our scores. */
export async function replaceTypedGrades(
  scope: Scope,
  { courseId, digest }: z.infer<typeof replaceSchema>,
): Promise<void> {
  await requireInstructor(scope);
  for (const course of await chosenCourses(scope, { courseId })) {
    await withScoresLock(scope, course, () => releaseTypedGrades(scope, courseId, digest));
    await sync(scope, course, Date.now(), { readsAll: false });
  }
  // Moodle accepts a score for an overridden grade, and keeps the override. So we look again.
  await sendGradesNow(scope, { courseId });
}

/**
 * An instructor may press "Send scores now" while another process is sending. All LMS courses of a
 * class share one lock, because they all record their sent scores in the same field of a student's
 * roster entry.
 */
function withScoresLock<T>({ db }: ClassSite, course: Course, work: () => Promise<T>): Promise<T> {
  return withLock(db, `scores ${course.classId}`, work);
}

/** Sends one course's scores, and schedules the next time. Returns the error's text, or null. */
async function sync(
  site: ClassSite,
  course: Course,
  now: number,
  round: Round,
): Promise<string | null> {
  const { error, failures, isComplete } = await trySending(site, course, round);
  // The wait doubles with each failure in a row.
  const waitMs = Math.min(longestWaitMs, intervalMs * 2 ** failures);
  await site.db.ltiCourse.updateMany({
    where: { id: course.id },
    data: {
      error,
      failures,
      syncAt: new Date(now + waitMs),
      // An archived class gets no more rounds after a complete one.
      ...(isComplete && { syncedAt: new Date(now) }),
    },
  });
  return error;
}

/**
 * Returns the error's text, and the number of rounds in a row that have failed. If the LMS refuses
 * only some requests, such as one student's score, that is reported but is not a failed round.
 */
async function trySending(
  site: ClassSite,
  course: Course,
  round: Round,
): Promise<Pick<Course, "error" | "failures"> & { isComplete: boolean }> {
  try {
    const { refusal, isAwaited } = await withScoresLock(site, course, () =>
      sendScores(site, course, round),
    );
    return { error: refusal, failures: 0, isComplete: !isAwaited };
  } catch (cause) {
    return { error: reasonOf(cause), failures: course.failures + 1, isComplete: false };
  }
}
