/**
 * Decides when each LMS course gets its scores, through LTI Assignment and Grade Services 2.0. A
 * loop compares the gradebook with the LMS every minute, so a pass, a due date, an excuse and an
 * outage need no code of their own. ./scores.ts does the comparison.
 */
import { Problem } from "@/lib/i18n/problem";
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
  for (const course of due) {
    const { id, syncAt, syncedAt } = course;
    const { archivedAt } = course.class;
    // An archived class is done once its final grades have arrived, or have been refused for a day.
    const sentFinal = archivedAt && syncedAt && syncedAt > archivedAt;
    const done = sentFinal && (!course.error || now - archivedAt.getTime() > dayMs);
    if (signal?.aborted || done) continue;
    const claimed = await site.db.ltiCourse.updateMany({
      where: { id, syncAt },
      data: { syncAt: new Date(now + leaseMs) },
    });
    if (claimed.count === 1) await sync(site, course, now, signal);
  }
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
  // An instructor may press "Send scores now" while another process is sending. A class's courses
  // share the lock, because a student's seat records the scores of all of them.
  const { error, failures } = await withLock(site.db, `scores ${course.classId}`, () =>
    sendScores(site, course, signal),
  ).then(
    (refusal) => ({ error: refusal, failures: 0 }),
    (cause: unknown) => ({ error: reasonOf(cause), failures: course.failures + 1 }),
  );
  await site.db.ltiCourse.updateMany({
    where: { id: course.id },
    data: {
      error,
      failures,
      syncAt: new Date(now + Math.min(longestWaitMs, intervalMs * 2 ** failures)),
      ...(failures === 0 && { syncedAt: new Date(now) }),
    },
  });
  return error;
}
