/**
 * Compares the gradebook with the scores that an LMS course last accepted, and sends the
 * difference.
 */
import type { Locale } from "@/lib/i18n/locales";
import type { ClassSite } from "../model/access";
import type { Assignment } from "../model/assignments";
import { saveAccepted } from "../model/lms-scores";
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
import { loadCourseStudents, type Student } from "./students";

type Score = Pick<Result, "score" | "maximum" | "doneAt">;

/** The state of one round of sending a course's scores. */
interface Delivery {
  readonly site: ClassSite;
  readonly course: Course;
  readonly signal: AbortSignal | undefined;
  readonly scoreService: Service;
  readonly locale: Locale;
  readonly students: readonly Student[];
  /** The assignments whose columns are left as they are. */
  readonly frozenIds: readonly string[];
  /** The unreadable students, and the requests that the LMS has refused so far, with the reasons. */
  readonly refusals: string[];
  /**
   * The time at which the gradebook was read. It is sent with each score, so that the LMS can
   * discard a slow request that a newer one has overtaken.
   */
  timestamp: string;
}

/**
 * Creates the missing columns, sends the scores that have changed, and empties the columns that no
 * assignment uses any more. Throws if the LMS is down or the course is closed.
 * @returns the first request that the LMS refused, as for a student who dropped out, or null. Such
 * a refusal does not stop the other requests
 */
export async function sendScores(
  site: ClassSite,
  course: Course,
  signal?: AbortSignal,
): Promise<string | null> {
  const timestamp = new Date().toISOString();
  const { assignments, categories, enrolled, students, unreadable } = await loadCourseStudents(
    site,
    course,
  );
  const wanted = [...wantedColumns(assignments, enrolled), ...weightedColumns(categories)];
  const delivery: Delivery = {
    site,
    course,
    signal,
    scoreService: openService(site, course.platform, scopes.score),
    locale: await courseLocale(site, course),
    students,
    frozenIds: assignments.filter(isFrozen).map(({ id }) => id),
    refusals: [...unreadable],
    timestamp,
  };

  const deletableUrls = await prepareColumns(delivery, wanted);
  if (!isGranted(course, scopes.score)) return `The LMS has not granted ${scopes.score}`;

  const columns = await loadColumns(site.db, course.id);
  const handled: Column[] = [];
  for (const wantedColumn of wanted) {
    const delivered = await deliverColumn(delivery, wantedColumn, columns, deletableUrls);
    handled.push(...delivered);
  }
  const unused = columns.filter((column) => !handled.includes(column));
  for (const column of unused) await emptyColumn(delivery, column);
  return delivery.refusals[0] ?? null;
}

/**
 * Whether an assignment's scores in the LMS must be left as they are. Partial credit is computed
 * from a lab's stages, and those are unknown if the lab left the course before release 1.1. Sending
 * scores would then erase the partial credit that the LMS already has.
 */
const isFrozen = ({ leftOut, partialCredit, stages }: Assignment): boolean =>
  leftOut && partialCredit && stages.length === 0;

/**
 * Sends one request. If the LMS refuses it, this notes and returns the refusal instead of throwing.
 */
async function tryRequest(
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

/**
 * Creates missing columns and updates maximums. Returns the URLs of the columns that may be
 * deleted.
 */
async function prepareColumns(
  delivery: Delivery,
  wanted: readonly WantedColumn[],
): Promise<string[]> {
  try {
    return await reconcileColumns(
      delivery.site,
      delivery.course,
      wanted,
      (subject, request) => tryRequest(delivery, subject, request),
      (url) => invalidateColumn(delivery, url),
    );
  } catch (error) {
    if (!isRefusal(error)) throw error;
    // A 404 for the list of columns means that the course has been deleted, or is outside its
    // dates. No score can be sent then, nor to a course that has concluded.
    if (error.status === 404 || isCourseConcluded(error)) throw error;
    // Without access to that list, the columns that we know can still get their scores.
    delivery.refusals.push(reasonOf(error));
    return [];
  }
}

/**
 * When a column's maximum changes, Moodle rewrites its cells and turns the empty ones into zeros.
 * This marks the column's scores as unknown, so that all of them are sent again.
 */
async function invalidateColumn(delivery: Delivery, url: string): Promise<void> {
  for (const { id, accepted } of delivery.students) {
    accepted.scores.set(url, "unknown");
    await saveAccepted(delivery.site.db, id, accepted);
  }
  // After that change, Moodle refuses any score that is not from a later second.
  delivery.timestamp = new Date(Date.now() + 1000).toISOString();
}

/**
 * Sends the scores that belong in one column. The LMS may have two columns for the same work: one
 * that this site created, and one that the LMS created for an instructor's link (`linked`). The
 * link's column is preferred, but may refuse scores, for example while it is unpublished. Until it
 * accepts them, the site's column gets the scores too. After that, the site's column is deleted.
 * @returns the columns that it has filled or deleted
 */
async function deliverColumn(
  delivery: Delivery,
  wantedColumn: WantedColumn,
  columns: readonly Column[],
  deletableUrls: readonly string[],
): Promise<Column[]> {
  const { site, course, locale } = delivery;
  const column = columnFor(columns, wantedColumn.resourceId);
  if (!column) return [];
  const acceptsScores = await fillColumn(delivery, column, wantedColumn);
  if (!column.linked) return [column];

  const standIns = columns.filter(
    (each) => !each.linked && each.resourceId === wantedColumn.resourceId,
  );
  if (!acceptsScores) {
    for (const standIn of standIns) await fillColumn(delivery, standIn, wantedColumn);
    return [column, ...standIns];
  }
  const deleted: Column[] = [];
  for (const standIn of standIns) {
    if (!deletableUrls.includes(standIn.url)) continue;
    const refusal = await tryRequest(delivery, wantedColumn.label[locale], () =>
      deleteColumn(site, course, standIn),
    );
    if (refusal === null) deleted.push(standIn);
  }
  return [column, ...deleted];
}

/** Returns false if the LMS may be refusing the whole column. */
async function fillColumn(
  delivery: Delivery,
  column: Column,
  wantedColumn: WantedColumn,
): Promise<boolean> {
  if (wantedColumn.assignmentIds.some((id) => delivery.frozenIds.includes(id))) return true;
  const label = wantedColumn.label[delivery.locale];
  return updateCells(delivery, column, label, (student) => findScore(student, wantedColumn));
}

async function emptyColumn(delivery: Delivery, column: Column): Promise<void> {
  await updateCells(delivery, column, column.resourceId, () => undefined);
}

/** A student's score in a column, or undefined if none counts yet. */
function findScore({ work, percent }: Student, wantedColumn: WantedColumn): Score | undefined {
  if (wantedColumn.resourceId === weightedTotalId)
    return percent === null ? undefined : { score: percent, maximum: 100 };
  const counted = work.findLast(
    ({ assignment, result }) => result.counts && wantedColumn.assignmentIds.includes(assignment.id),
  );
  return counted?.result;
}

/**
 * Updates each student's cell in a column.
 * @param label names the column in a refusal
 * @param scoreOf returns undefined for a cell that should be empty
 * @returns false if the LMS may be refusing the whole column
 */
async function updateCells(
  delivery: Delivery,
  column: Column,
  label: string,
  scoreOf: (student: Student) => Score | undefined,
): Promise<boolean> {
  let acceptsScores = true;
  for (const student of delivery.students) {
    const refusal = await updateCell(delivery, column.url, label, student, scoreOf(student));
    if (refusal === null) continue;
    const isDeletedInLms = refusal.status === 404;
    if (isDeletedInLms) await forgetColumn(delivery.site.db, column);
    if (isUnpublished(refusal)) return false;
    if (mayConcernColumn(refusal)) acceptsScores = false;
  }
  return acceptsScores;
}

/** Sends one score, unless the LMS already has it. Returns the LMS's refusal, or null. */
async function updateCell(
  delivery: Delivery,
  url: string,
  label: string,
  { id, name, ltiUserId, accepted }: Student,
  result: Score | undefined,
): Promise<ServiceError | null> {
  const { site, scoreService, timestamp } = delivery;
  // An empty cell is undefined on both sides of the comparison.
  const score = result ? `${result.score}/${result.maximum}` : undefined;
  if (accepted.scores.get(url) === score) return null;

  const isNewSubmission = result?.doneAt !== undefined && !accepted.submitted.has(url);
  const message = { userId: ltiUserId, timestamp, ...scoreMessage(result) };
  const refusal = await tryRequest(delivery, `${label}, ${name}`, () =>
    postScore(scoreService, url, message, isNewSubmission),
  );
  if (refusal !== null) return refusal;

  if (score === undefined) accepted.scores.delete(url);
  else accepted.scores.set(url, score);
  if (isNewSubmission) accepted.submitted.add(url);
  await saveAccepted(site.db, id, accepted);
  return null;
}

/**
 * Posts one score. Canvas counts each score as another attempt unless `new_submission` is false,
 * and a teacher can limit the attempts. If none is left, the score is sent again with that flag
 * off.
 */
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
    const canRetryWithoutAttempt = isNewSubmission && isOutOfAttempts(error);
    if (!canRetryWithoutAttempt) throw error;
    await postScore(service, columnUrl, message, false);
  }
}

/**
 * Builds the body of a score request. A body without a score empties the cell. Canvas shows any
 * progress but "Initialized" as a submission, so only finished work is sent as "Completed".
 */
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
