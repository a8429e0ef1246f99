/**
 * Decides when each LMS course gets its scores, through LTI Assignment and Grade Services 2.0.
 * Every minute, a loop compares the gradebook with the scores that the LMS has accepted, and sends
 * the difference (./scores.ts). So the code that changes a score does not have to notify the LMS,
 * and the scores catch up by themselves after an outage.
 */
import { Problem } from "@/lib/i18n/problem";
import { runJobs } from "../basics/jobs";
import { dayMs } from "../basics/time";
import { type ClassSite, requireInstructor, type Scope } from "../model/access";
import type { Course } from "./columns";
import { chosenCourses, type CourseChoice } from "./connections";
import { reasonOf } from "./errors";
import { sendScores } from "./scores";
import { withLock } from "./tickets";

const intervalMs = 60_000;
const longestWaitMs = 60 * 60_000;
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
  const { id, syncAt } = course;
  const claimed = await site.db.ltiCourse.updateMany({
    where: { id, syncAt },
    data: { syncAt: new Date(now + leaseMs) },
  });
  if (claimed.count === 1) await sync(site, course, now, signal);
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
    errors.push(await sync(scope, course, Date.now()));
  const reason = errors.find(Boolean);
  if (reason) throw new Problem("lti-unreachable", { reason });
}

/** Sends one course's scores, and schedules the next time. Returns the error's text, or null. */
async function sync(
  site: ClassSite,
  course: Course,
  now: number,
  signal?: AbortSignal,
): Promise<string | null> {
  const { error, failures } = await trySending(site, course, signal);
  // The wait doubles with each failure in a row.
  const waitMs = Math.min(longestWaitMs, intervalMs * 2 ** failures);
  await site.db.ltiCourse.updateMany({
    where: { id: course.id },
    data: {
      error,
      failures,
      syncAt: new Date(now + waitMs),
      ...(failures === 0 && { syncedAt: new Date(now) }),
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
  signal: AbortSignal | undefined,
): Promise<Pick<Course, "error" | "failures">> {
  // An instructor may press "Send scores now" while another process is sending. All LMS courses of
  // a class share one lock, because they all record their sent scores in the same field of a
  // student's roster entry.
  const lockName = `scores ${course.classId}`;
  try {
    const refusal = await withLock(site.db, lockName, () => sendScores(site, course, signal));
    return { error: refusal, failures: 0 };
  } catch (cause) {
    return { error: reasonOf(cause), failures: course.failures + 1 };
  }
}
