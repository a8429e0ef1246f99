/**
 * Assignment and Grade Services 2.0, as a reconcile loop: compare the gradebook with what the LMS
 * last accepted, and send the difference. Passes, extensions and outages all take the same path.
 */
import * as z from "zod";
import { Problem } from "@/lib/i18n/problem";
import { requireInstructor, type Scope, type Site } from "../access";
import type { Assignment } from "../assignments/assignments";
import { loadGradebook, workOf } from "../gradebook/gradebook";
import { spec } from "./claims";
import { openService, reasonOf, type Service, ServiceError } from "./client";
import { webUrl } from "./platforms";
import { withLock } from "./tickets";

const intervalMs = 60_000;
const longestWaitMs = 60 * 60_000;
/** If a process dies while sending, another takes over after this long. */
const leaseMs = 15 * 60_000;

const loadCourse = ({ db }: Site, classId: string) =>
  db.ltiCourse.findUnique({ where: { classId }, include: { platform: true, class: true } });
type Course = NonNullable<Awaited<ReturnType<typeof loadCourse>>>;

export async function sendDueGrades(site: Site, now: number, signal?: AbortSignal): Promise<void> {
  const due = await site.db.ltiCourse.findMany({
    where: { syncAt: { lte: new Date(now) } },
    include: { platform: true, class: true },
  });
  for (const course of due) {
    const {
      classId,
      syncAt,
      syncedAt,
      class: { archivedAt },
    } = course;
    // An archived class is done once its final grades have arrived.
    if (signal?.aborted || (archivedAt && syncedAt && syncedAt > archivedAt)) continue;
    const claimed = await site.db.ltiCourse.updateMany({
      where: { classId, syncAt },
      data: { syncAt: new Date(now + leaseMs) },
    });
    if (claimed.count === 1) await sync(site, course, now, signal);
  }
}

export async function sendGradesNow(scope: Scope): Promise<void> {
  const course = await loadCourse(scope, (await requireInstructor(scope)).id);
  if (!course) throw new Problem("lti-no-service");
  const reason = await sync(scope, course, Date.now());
  if (reason) throw new Problem("lti-unreachable", { reason });
}

/** Returns what went wrong, if anything. */
async function sync(
  site: Site,
  course: Course,
  now: number,
  signal?: AbortSignal,
): Promise<string | null> {
  const { classId } = course;
  const { error, failures } = await sendScores(site, course, signal).then(
    (refusal) => ({ error: refusal, failures: 0 }),
    (cause: unknown) => ({ error: reasonOf(cause), failures: course.failures + 1 }),
  );
  await site.db.ltiCourse.updateMany({
    where: { classId },
    data: {
      error,
      failures,
      syncAt: new Date(now + Math.min(longestWaitMs, intervalMs * 2 ** failures)),
      ...(failures === 0 && { syncedAt: new Date(now) }),
    },
  });
  return error;
}

/** Throws if the LMS is down. A score that it refuses, say for a student who dropped out, holds up no other. */
async function sendScores(
  site: Site,
  course: Course,
  signal?: AbortSignal,
): Promise<string | null> {
  const { db } = site;
  // The time of the snapshot, so the LMS can discard a slow request that a newer one has overtaken.
  const timestamp = new Date().toISOString();
  const book = await loadGradebook(site, course.class);
  const columns = await ensureColumns(site, course, book.assignments);
  const service = openService(site, course.platform, `${spec}/lti-ags/scope/score`);
  const seats = await db.classMember.findMany({
    where: { classId: course.classId },
    select: { id: true, ltiScores: true },
  });
  const accepted = new Map(seats.map(({ id, ltiScores }) => [id, ltiScores]));
  let refusal: string | null = null;
  for (const row of book.rows.filter(({ student }) => student.ltiUserId)) {
    const { id, name, ltiUserId } = row.student;
    const sent = JSON.parse(accepted.get(id) ?? "{}") as Record<string, string>;
    for (const { assignment, result } of workOf(book, row)) {
      const column = columns.get(assignment.id);
      const score = `${result.score}/${assignment.points} ${column}`;
      if (!column || result.doneAt === undefined || sent[assignment.id] === score) continue;
      signal?.throwIfAborted();
      try {
        await service.post(scoresUrl(column), "application/vnd.ims.lis.v1.score+json", {
          userId: ltiUserId,
          scoreGiven: result.score,
          scoreMaximum: assignment.points,
          activityProgress: "Completed",
          gradingProgress: "FullyGraded",
          timestamp,
          submission: { submittedAt: new Date(result.doneAt).toISOString() },
        });
      } catch (error) {
        if (!(error instanceof ServiceError) || ![400, 403, 404, 409, 422].includes(error.status))
          throw error;
        refusal = `${name}: ${error.message}`;
        // The column may have been deleted in the LMS. The next run looks for it again.
        if (error.status === 404 && course.lineItemsUrl)
          await db.assignment.updateMany({
            where: { id: assignment.id },
            data: { ltiLineItem: null },
          });
        continue;
      }
      sent[assignment.id] = score;
      await db.classMember.updateMany({ where: { id }, data: { ltiScores: JSON.stringify(sent) } });
    }
  }
  return refusal;
}

/** Moodle's URLs have a query, which has to stay at the end. */
function scoresUrl(lineItem: string): string {
  const url = new URL(lineItem);
  url.pathname = `${url.pathname.replace(/\/$/, "")}/scores`;
  return url.href;
}

/** The URL of each graded assignment's column, by assignment id. */
async function ensureColumns(site: Site, course: Course, assignments: readonly Assignment[]) {
  const service = openService(site, course.platform, `${spec}/lti-ags/scope/lineitem`);
  const instructor = await site.db.classMember.findFirst({
    where: { classId: course.classId, role: "instructor", userId: { not: null } },
    orderBy: { joinedAt: "asc" },
    select: { user: { select: { locale: true } } },
  });
  const locale = instructor?.user?.locale === "zh" ? "zh" : "en";
  const { classId, lineItemsUrl } = course;
  const columns = new Map<string, string | null>();
  for (const { id, item, title, points, ltiLineItem } of assignments.filter(
    (each) => each.points > 0,
  )) {
    columns.set(id, ltiLineItem);
    if (ltiLineItem || !lineItemsUrl) continue;
    const wanted = { resourceId: item, label: title[locale], scoreMaximum: points };
    // An instructor may press "Send scores now" while another process is sending.
    const url = await withLock(site.db, `columns ${classId}`, () =>
      findOrCreateColumn(service, lineItemsUrl, wanted),
    );
    await site.db.assignment.updateMany({
      where: { id, ltiLineItem: null },
      data: { ltiLineItem: url },
    });
    columns.set(id, url);
  }
  return columns;
}

const lineItemSchema = z.object({ id: webUrl, resourceId: z.string().nullish() });

async function findOrCreateColumn(service: Service, url: string, wanted: { resourceId: string }) {
  const pages = await service.pages(url, "application/vnd.ims.lis.v2.lineitemcontainer+json");
  const found = z
    .array(lineItemSchema)
    .parse(pages.flat())
    .find((each) => each.resourceId === wanted.resourceId);
  if (found) return found.id;
  return lineItemSchema.parse(
    JSON.parse(await service.post(url, "application/vnd.ims.lis.v2.lineitem+json", wanted)),
  ).id;
}
