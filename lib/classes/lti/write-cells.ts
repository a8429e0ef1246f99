/** Writes a student's cell in an LMS's gradebook, through LTI's Score service. */
import { asUncertain, saveAccepted } from "../model/lms-scores";
import type { Result } from "../scoring/result";
import { canvas } from "./claims";
import type { Service } from "./client";
import { type Column, forgetColumn, labelOf, serviceUrl } from "./columns";
import { cellKey, type Delivery, tryRequest } from "./delivery";
import type { ServiceError } from "./errors";
import { isOutOfAttempts } from "./refusals";
import type { Student } from "./students";

/** Undefined stands for an empty cell. */
export type Score = Pick<Result, "score" | "maximum" | "doneAt"> | undefined;

export const formatScore = (result: Score): string | undefined =>
  result && `${result.score}/${result.maximum}`;

/** A cell that somebody has typed in is never outdated. */
export const isOutdated = ({ url }: Column, { accepted }: Student, result: Score): boolean =>
  !accepted.typed.has(url) && accepted.scores.get(url) !== formatScore(result);

/** Sends one score if the cell is outdated. Returns the LMS's refusal, or null. */
export async function updateCell(
  delivery: Delivery,
  column: Column,
  student: Student,
  result: Score,
): Promise<ServiceError | null> {
  if (!isOutdated(column, student, result)) return null;
  const { id, accepted } = student;
  const { url } = column;
  function record(score: string | undefined): Promise<void> {
    if (score === undefined) accepted.scores.delete(url);
    else accepted.scores.set(url, score);
    return saveAccepted(delivery.site.db, id, accepted);
  }

  const before = accepted.scores.get(url);
  // If the response is lost, the next round must not take this score for a typed grade.
  await record(asUncertain(before, formatScore(result)));
  const refusal = await writeCell(delivery, column, student, result);
  if (refusal === null && result?.doneAt !== undefined) accepted.submitted.add(url);
  await record(refusal === null ? formatScore(result) : before);
  return refusal;
}

/** Sends one score, whatever the cell has. Returns the LMS's refusal, or null. */
export async function writeCell(
  delivery: Delivery,
  column: Column,
  student: Student,
  result: Score,
): Promise<ServiceError | null> {
  const { site, scoreService, timestamp, comments } = delivery;
  const { name, ltiUserId, accepted } = student;
  const isNewSubmission = result?.doneAt !== undefined && !accepted.submitted.has(column.url);
  // Moodle erases a teacher's feedback unless the score repeats it.
  const comment = comments.get(cellKey(column.url, student));
  const message = { userId: ltiUserId, timestamp, comment, ...scoreMessage(result) };
  const refusal = await tryRequest(delivery, `${labelOf(column)}, ${name}`, () =>
    postScore(scoreService, serviceUrl(column, "scores"), message, isNewSubmission),
  );
  const isDeletedInLms = refusal?.status === 404;
  if (isDeletedInLms) await forgetColumn(site.db, column);
  return refusal;
}

/**
 * Posts one score. Canvas counts each score as another attempt unless `new_submission` is false,
 * and a teacher can limit the attempts. If none is left, the score is sent again with that flag
 * off.
 */
async function postScore(
  service: Service,
  url: string,
  message: object,
  isNewSubmission: boolean,
): Promise<void> {
  try {
    await service.send("POST", url, "application/vnd.ims.lis.v1.score+json", {
      ...message,
      [`${canvas}/submission`]: { new_submission: isNewSubmission },
    });
  } catch (error) {
    const canRetryWithoutAttempt = isNewSubmission && isOutOfAttempts(error);
    if (!canRetryWithoutAttempt) throw error;
    await postScore(service, url, message, false);
  }
}

/**
 * Builds the body of a score request. A body without a score empties the cell. Canvas shows any
 * progress but "Initialized" as a submission, so only finished work is sent as "Completed".
 */
function scoreMessage(result: Score): object {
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
