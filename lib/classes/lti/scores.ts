/** Compares the gradebook with the scores that an LMS course last accepted, and sends the difference. */
import type { Database } from "@/lib/db";
import type { Site } from "../access";
import { loadGradebook, workOf } from "../gradebook/gradebook";
import type { Result } from "../gradebook/result";
import { scopes } from "./claims";
import { openService } from "./client";
import {
  columnFor,
  type Course,
  forgetColumn,
  isGranted,
  loadColumns,
  reconcileColumns,
  wantedColumns,
} from "./columns";
import { reasonOf, ServiceError } from "./errors";

/**
 * Throws if the LMS is down. A request that it refuses, say for a student who dropped out, holds
 * up no other: the first refusal is returned.
 */
export async function sendScores(
  site: Site,
  course: Course,
  signal?: AbortSignal,
): Promise<string | null> {
  const { db } = site;
  const { id: courseId, platform } = course;
  // The time of the snapshot, so the LMS can discard a slow request that a newer one has overtaken.
  let timestamp = new Date().toISOString();
  const book = await loadGradebook(
    site,
    await db.class.findUniqueOrThrow({ where: { id: course.classId } }),
  );
  const enrolled = await db.classMember.findMany({
    where: { classId: course.classId, role: "student", enrollments: { some: { courseId } } },
    select: { id: true, ltiScores: true },
  });
  const accepted = new Map(enrolled.map(({ id, ltiScores }) => [id, parseScores(ltiScores)]));
  const rows = book.rows.filter(({ student }) => accepted.has(student.id));
  const wanted = wantedColumns(
    book.assignments,
    rows.map(({ student }) => student),
  );

  const refusals: string[] = [];
  /** Returns the status of a refusal. */
  async function attempt(subject: string, change: () => Promise<unknown>): Promise<number | null> {
    signal?.throwIfAborted();
    try {
      await change();
      return null;
    } catch (error) {
      if (!isRefusal(error) || error.url === platform.tokenUrl) throw error;
      refusals.push(`${subject}: ${reasonOf(error)}`);
      return error.status;
    }
  }

  /** Moodle rewrites every cell of such a column, and turns the empty ones into zeros. */
  async function onNewMaximum(url: string): Promise<void> {
    for (const [id, sent] of accepted) await saveScores(db, id, sent.set(url, "unknown"));
    // It then refuses any score that is not from a later second.
    timestamp = new Date(Date.now() + 1000).toISOString();
  }

  // Without access to the list of columns, those that we know can still get their scores.
  await reconcileColumns(site, course, wanted, attempt, onNewMaximum).catch((error: unknown) => {
    if (!isRefusal(error)) throw error;
    refusals.push(reasonOf(error));
  });
  if (!isGranted(course, scopes.score)) return `The LMS has not granted ${scopes.score}`;
  const columns = await loadColumns(db, courseId);
  const urls = new Map(
    wanted.flatMap(({ resourceId, assignmentIds }) =>
      assignmentIds.map((id) => [id, columnFor(columns, resourceId)?.url] as const),
    ),
  );
  // Partial credit cannot be computed for a lab that was deleted, so the LMS keeps the scores that it has.
  const frozen = book.assignments
    .filter(({ leftOut, partialCredit, stages }) => leftOut && partialCredit && stages.length === 0)
    .map(({ id }) => urls.get(id));
  const service = openService(site, platform, scopes.score);

  for (const row of rows) {
    const { id, name, ltiUserId } = row.student;
    const sent = accepted.get(id) ?? new Map<string, string>();
    const counting = new Map<string, Result>();
    for (const { assignment, result } of workOf(book, row)) {
      const url = urls.get(assignment.id);
      if (url && result.counts) counting.set(url, result);
    }
    // Every column, because a score must be withdrawn from one that is no longer in use.
    for (const column of columns) {
      const result = counting.get(column.url);
      const score = result && `${result.score}/${result.maximum}`;
      if (sent.get(column.url) === score || frozen.includes(column.url)) continue;
      const refused = await attempt(name, () =>
        service.send("POST", scoresUrl(column.url), "application/vnd.ims.lis.v1.score+json", {
          userId: ltiUserId,
          timestamp,
          ...scoreMessage(result),
        }),
      );
      // The column has been deleted in the LMS.
      if (refused === 404) await forgetColumn(db, column);
      if (refused) continue;
      if (score) sent.set(column.url, score);
      else sent.delete(column.url);
      await saveScores(db, id, sent);
    }
  }
  return refusals[0] ?? null;
}

const isRefusal = (error: unknown): error is ServiceError =>
  error instanceof ServiceError && [400, 401, 403, 404, 409, 412, 422].includes(error.status);

/** By column URL. Older connections have the same strings as the values of an object. */
function parseScores(json: string): Map<string, string> {
  return new Map(
    Object.values(JSON.parse(json) as string[]).map((entry) => {
      const space = entry.indexOf(" ");
      return [entry.slice(space + 1), entry.slice(0, space)];
    }),
  );
}

async function saveScores(
  db: Database,
  id: string,
  scores: ReadonlyMap<string, string>,
): Promise<void> {
  const ltiScores = JSON.stringify([...scores].map(([url, score]) => `${score} ${url}`));
  await db.classMember.updateMany({ where: { id }, data: { ltiScores } });
}

/** A message without a score empties the cell. Canvas counts any progress but "Initialized" as a submission. */
function scoreMessage(result: Result | undefined): object {
  if (!result) return { activityProgress: "Initialized", gradingProgress: "NotReady" };
  const { score, maximum, doneAt } = result;
  return {
    scoreGiven: score,
    scoreMaximum: maximum,
    gradingProgress: "FullyGraded",
    activityProgress: doneAt === undefined ? "Initialized" : "Completed",
    ...(doneAt !== undefined && { submission: { submittedAt: new Date(doneAt).toISOString() } }),
  };
}

/** Moodle's URLs have a query, which has to stay at the end. */
function scoresUrl(lineItem: string): string {
  const url = new URL(lineItem);
  url.pathname = `${url.pathname.replace(/\/$/, "")}/scores`;
  return url.href;
}
