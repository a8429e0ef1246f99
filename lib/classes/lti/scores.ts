/**
 * Compares the gradebook with the scores that an LMS course last accepted, and sends the
 * difference. It deletes no column, and changes no grade that somebody has typed in the LMS.
 */
import { group, sort } from "d3-array";
import type { ClassSite } from "../model/access";
import type { Assignment } from "../model/assignments";
import { asUncertain, saveAccepted } from "../model/lms-scores";
import { awaitsVerdict } from "../scoring/result";
import { scopes } from "./claims";
import { openService } from "./client";
import {
  type Column,
  columnFor,
  type Course,
  isGranted,
  loadColumns,
  type WantedColumn,
  wantedColumns,
  weightedColumns,
  weightedTotalId,
  workOfColumn,
} from "./columns";
import { type Delivery, tryRequest } from "./delivery";
import { reasonOf } from "./errors";
import { readCells } from "./read-cells";
import { reconcileColumns } from "./reconcile-columns";
import { isCourseConcluded, isRefusal } from "./refusals";
import { loadCourseStudents, type Student } from "./students";
import { deliverWork, expectedIn, type WorkColumns } from "./work-columns";
import { writeCell } from "./write-cells";

export interface Round {
  /** Reads every cell, to find the typed grades. Otherwise only those that are to change are read. */
  readonly readsAll: boolean;
  readonly signal?: AbortSignal | undefined;
}

interface Outcome {
  /** The first request that the LMS refused, as for a student who dropped out. The others go on. */
  readonly refusal: string | null;
  /** Some score was held back until the server has verified its work. */
  readonly isAwaited?: boolean;
}

/**
 * Creates the missing columns, sends the scores that have changed, and takes our scores out of the
 * columns that are no longer used. Throws if the LMS is down or the course is closed.
 */
export async function sendScores(
  site: ClassSite,
  course: Course,
  { readsAll, signal }: Round,
): Promise<Outcome> {
  const timestamp = new Date().toISOString();
  const { assignments, categories, enrolled, students, unreadable } = await loadCourseStudents(
    site,
    course,
  );
  const canRead = isGranted(course, scopes.results);
  const delivery: Delivery = {
    site,
    course,
    signal,
    scoreService: openService(site, course.platform, scopes.score),
    resultService: canRead ? openService(site, course.platform, scopes.results) : undefined,
    students,
    comments: new Map(),
    refusals: [...unreadable],
    timestamp,
  };

  const ofWork = wantedColumns(assignments, enrolled);
  const ofTotal = weightedColumns(categories);
  const isWeighted = ofTotal.length > 0;
  await prepareColumns(delivery, isWeighted ? ofTotal : ofWork);
  if (!isGranted(course, scopes.score))
    return { refusal: `The LMS has not granted ${scopes.score}` };

  const columns = await loadColumns(site.db, course.id);
  const sendsTotal = isWeighted && columnFor(columns, weightedTotalId) !== undefined;
  const frozenIds = new Set(assignments.filter(isFrozen).map(({ id }) => id));
  for (const work of groupByWork(columns, sendsTotal ? ofTotal : ofWork)) {
    const assignmentIds = work.wanted.flatMap((each) => each.assignmentIds);
    if (!assignmentIds.some((id) => frozenIds.has(id))) await deliverWork(delivery, work, readsAll);
  }
  const isAwaited = students.some(({ work }) => work.some(({ result }) => awaitsVerdict(result)));
  return { refusal: delivery.refusals[0] ?? null, isAwaited };
}

/** Unused columns come first, so that a total and its parts are never in the LMS together. */
function groupByWork(columns: readonly Column[], wanted: readonly WantedColumn[]): WorkColumns[] {
  const wantedByWork = group(wanted, workOfColumn);
  const groups = [...group(columns, workOfColumn)].map(([work, sharing]) => ({
    columns: sharing,
    wanted: wantedByWork.get(work) ?? [],
  }));
  return sort(groups, (each) => each.wanted.length);
}

/**
 * Whether an assignment's scores in the LMS must be left as they are. Partial credit is computed
 * from a lab's stages, and those are unknown if the lab left the course before release 1.1. Sending
 * scores would then erase the partial credit that the LMS already has.
 */
const isFrozen = ({ leftOut, partialCredit, stages }: Assignment): boolean =>
  leftOut && partialCredit && stages.length === 0;

/** Creates missing columns and updates maximums. */
async function prepareColumns(delivery: Delivery, wanted: readonly WantedColumn[]): Promise<void> {
  try {
    await reconcileColumns(delivery.site, delivery.course, wanted, {
      attempt: (subject, request) => tryRequest(delivery, subject, request),
      changeMaximum: (column, request) => changeMaximum(delivery, wanted, column, request),
      noticeMaximum: (column) => noticeMaximum(delivery, wanted, column),
    });
  } catch (error) {
    if (!isRefusal(error)) throw error;
    // A 404 for the list of columns means that the course has been deleted, or is outside its
    // dates. No score can be sent then, nor to a course that has concluded.
    if (error.status === 404 || isCourseConcluded(error)) throw error;
    // Without access to that list, the columns that we know can still get their scores.
    delivery.refusals.push(reasonOf(error));
  }
}

/**
 * When a column's maximum changes, Moodle rewrites its cells and turns the empty ones into zeros.
 * This finds the typed grades, and marks the other cells so that they are written again.
 * @param toRead the students whose cells can still tell what was typed
 * @returns false if the cells cannot be read at the moment
 */
async function doubtCells(
  delivery: Delivery,
  wanted: readonly WantedColumn[],
  column: Column,
  toRead: readonly Student[],
): Promise<boolean> {
  const expectedOf = (student: Student) =>
    expectedIn({ columns: [column], wanted }, column, student);
  if (!(await readCells(delivery, column, toRead, expectedOf))) return false;
  for (const { id, accepted } of delivery.students) {
    if (accepted.typed.has(column.url)) continue;
    accepted.scores.set(column.url, asUncertain(accepted.scores.get(column.url) ?? "0/1"));
    await saveAccepted(delivery.site.db, id, accepted);
  }
  return true;
}

/** Reacts to a maximum that a teacher has changed. Without reading, we could erase their grades. */
async function noticeMaximum(
  delivery: Delivery,
  wanted: readonly WantedColumn[],
  column: Column,
): Promise<boolean> {
  if (!delivery.resultService) return true;
  const filled = delivery.students.filter(({ accepted }) => accepted.scores.has(column.url));
  return doubtCells(delivery, wanted, column, filled);
}

/** Sends the request that gives a column another maximum. Returns false if that has to wait. */
async function changeMaximum(
  delivery: Delivery,
  wanted: readonly WantedColumn[],
  column: Column,
  request: () => Promise<unknown>,
): Promise<boolean> {
  if (!(await doubtCells(delivery, wanted, column, delivery.students))) return false;
  await request();
  // After that change, Moodle refuses any score that is not from a later second.
  delivery.timestamp = new Date(Date.now() + 1000).toISOString();
  const emptied = delivery.students.filter(({ accepted }) => accepted.typed.get(column.url) === "");
  for (const student of emptied) await writeCell(delivery, column, student, undefined);
  return true;
}
