/** Compares the gradebook with the scores that an LMS course last accepted, and sends the difference. */
import type { ClassSite } from "../model/access";
import { parseAccepted, saveAccepted } from "../model/lms-scores";
import { loadGradebook, workOf } from "../scoring/gradebook";
import type { Result } from "../scoring/result";
import { canvas, scopes } from "./claims";
import { openService, type Service } from "./client";
import {
  type Column,
  columnFor,
  type Course,
  courseLocale,
  deleteColumn,
  forgetColumn,
  isGranted,
  loadColumns,
  reconcileColumns,
  type WantedColumn,
  wantedColumns,
  weightedColumns,
  weightedTotalId,
} from "./columns";
import { reasonOf, type ServiceError } from "./errors";
import {
  isCourseConcluded,
  isOutOfAttempts,
  isRefusal,
  isUnpublished,
  mayConcernColumn,
} from "./refusals";

type Score = Pick<Result, "score" | "maximum" | "doneAt">;

const outOfHundred = (percent: number | null): Score | undefined =>
  percent === null ? undefined : { score: percent, maximum: 100 };

/**
 * Creates the missing columns, sends the scores that have changed, and empties the columns that no
 * assignment uses any more. Throws if the LMS is down or the course is closed.
 * @returns the first request that the LMS refused, as for a student who dropped out, or null. Such a
 * refusal does not stop the other requests
 */
export async function sendScores(
  site: ClassSite,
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
  const stored = new Map(enrolled.map(({ id, ltiScores }) => [id, parseAccepted(ltiScores)]));
  const students = book.rows.flatMap((row) => {
    const accepted = stored.get(row.student.id);
    const { student, percent } = row;
    return accepted ? { ...student, accepted, percent, work: workOf(book, row) } : [];
  });
  const wanted = [
    ...wantedColumns(book.assignments, students),
    ...weightedColumns(book.categories),
  ];
  const locale = await courseLocale(site, course);

  const refusals: string[] = [];
  /** Sends one request. If the LMS refuses it, this notes and returns the refusal instead of throwing. */
  async function attempt(
    subject: string,
    change: () => Promise<unknown>,
  ): Promise<ServiceError | null> {
    signal?.throwIfAborted();
    try {
      await change();
      return null;
    } catch (error) {
      if (!isRefusal(error) || isCourseConcluded(error) || error.url === platform.tokenUrl)
        throw error;
      refusals.push(`${subject}: ${reasonOf(error)}`);
      return error;
    }
  }

  /** When a column's maximum changes, Moodle rewrites its cells and turns the empty ones into zeros. */
  async function onNewMaximum(url: string): Promise<void> {
    for (const { id, accepted } of students) {
      accepted.scores.set(url, "unknown");
      await saveAccepted(db, id, accepted);
    }
    // It then refuses any score that is not from a later second.
    timestamp = new Date(Date.now() + 1000).toISOString();
  }

  const deletable = await reconcileColumns(site, course, wanted, attempt, onNewMaximum).catch(
    (error: unknown): string[] => {
      // A course without a list of columns has been deleted, or is outside its dates.
      if (!isRefusal(error) || error.status === 404 || isCourseConcluded(error)) throw error;
      // Without access to that list, the columns that we know can still get their scores.
      refusals.push(reasonOf(error));
      return [];
    },
  );
  if (!isGranted(course, scopes.score)) return `The LMS has not granted ${scopes.score}`;
  const service = openService(site, platform, scopes.score);
  // The stages of a lab that was deleted before release 1.1 are unknown, so the LMS keeps its partial credit.
  const frozen = book.assignments
    .filter(({ leftOut, partialCredit, stages }) => leftOut && partialCredit && stages.length === 0)
    .map(({ id }) => id);

  /**
   * Gives a column the scores of some assignments, or empties it if there are none.
   * @returns false if the LMS may be refusing the whole column
   */
  async function fillColumn(column: Column, content?: WantedColumn): Promise<boolean> {
    const { url } = column;
    const assignmentIds = content?.assignmentIds ?? [];
    if (assignmentIds.some((id) => frozen.includes(id))) return true;
    let acceptsScores = true;
    for (const { id, name, ltiUserId: userId, accepted, percent, work } of students) {
      const own = work.findLast(
        (each) => each.result.counts && assignmentIds.includes(each.assignment.id),
      )?.result;
      const result = content?.resourceId === weightedTotalId ? outOfHundred(percent) : own;
      const score = result && `${result.score}/${result.maximum}`;
      if (accepted.scores.get(url) === score) continue;
      const isNewSubmission = result?.doneAt !== undefined && !accepted.submitted.has(url);
      const refusal = await attempt(`${content?.label[locale] ?? column.resourceId}, ${name}`, () =>
        postScore(service, url, { userId, timestamp, ...scoreMessage(result) }, isNewSubmission),
      );
      // The column has been deleted in the LMS.
      if (refusal?.status === 404) await forgetColumn(db, column);
      if (isUnpublished(refusal)) return false;
      if (refusal && mayConcernColumn(refusal)) acceptsScores = false;
      if (refusal) continue;
      if (score) accepted.scores.set(url, score);
      else accepted.scores.delete(url);
      if (isNewSubmission) accepted.submitted.add(url);
      await saveAccepted(db, id, accepted);
    }
    return acceptsScores;
  }

  const columns = await loadColumns(db, courseId);
  const unused = new Set(columns);
  for (const content of wanted) {
    const column = columnFor(columns, content.resourceId);
    if (!column) continue;
    unused.delete(column);
    const acceptsScores = await fillColumn(column, content);
    if (!column.linked) continue;
    // A column that this site created stands in for a link's, until that one accepts scores.
    for (const own of unused) {
      if (own.linked || own.resourceId !== content.resourceId) continue;
      if (!acceptsScores) {
        await fillColumn(own, content);
        unused.delete(own);
      } else if (deletable.includes(own.url)) {
        const refusal = await attempt(content.label[locale], () => deleteColumn(site, course, own));
        if (refusal === null) unused.delete(own);
      }
    }
  }
  for (const column of unused) await fillColumn(column);
  return refusals[0] ?? null;
}

/** Canvas counts a score as another attempt unless it is told otherwise, and a teacher can limit those. */
async function postScore(
  service: Service,
  columnUrl: string,
  message: object,
  isNewSubmission: boolean,
): Promise<void> {
  try {
    await service.send("POST", scoresUrl(columnUrl), "application/vnd.ims.lis.v1.score+json", {
      ...message,
      [`${canvas}/submission`]: { new_submission: isNewSubmission },
    });
  } catch (error) {
    if (!isNewSubmission || !isOutOfAttempts(error)) throw error;
    await postScore(service, columnUrl, message, false);
  }
}

/** A message without a score empties the cell. Canvas counts any progress but "Initialized" as a submission. */
function scoreMessage(result: Score | undefined): object {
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
