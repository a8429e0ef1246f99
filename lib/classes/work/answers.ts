/** Stores a student's answers to the questions of their paper. */
import * as z from "zod";
import { joinOptions, splitOptions } from "@/lib/contract/chosen-options";
import type { AnswerToCheck, SavedAnswer } from "@/lib/contract/exam";
import type { Question } from "@/lib/contract/generated-question";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue } from "../basics/time";
import { readQuestion } from "../model/json-columns";
import { type OwnExam, requireWorkInTime } from "./own-exam";
import { type DrawRow, planAnswer, spendTry } from "./problem-set-tries";

/**
 * Throws unless the question allows this choice. A number stays as it was typed, even if it is
 * ambiguous, because the student's time may end before they can correct it.
 */
function parseAnswer({ options, several, number }: Question, sent: string): string {
  if (number) return sent.replace(/[\p{Cc}\p{Cs}]/gu, " ").trimStart();
  const chosen = several ? splitOptions(sent) : [sent];
  const offered = options.map((option) => option.id);
  if (!chosen.every((each) => offered.includes(each))) throw new Problem("bad-request");
  return joinOptions(chosen);
}

/** Loads the question of a task, and parses an answer to it. */
async function readAnswer(db: Database, { sitting }: OwnExam, { taskId, option }: AnswerToCheck) {
  const draw = await db.draw.findUnique({
    where: { sittingId_taskId: { sittingId: sitting?.id ?? "", taskId } },
  });
  if (!draw?.question) throw new Problem("not-found");
  return { draw, answer: parseAnswer(readQuestion(draw.question), option) };
}

/** An answer that arrives late does not replace the one that arrived in time. */
function planExamAnswer(
  ownExam: OwnExam,
  { answer, answeredAt }: { readonly answer: string; readonly answeredAt: number },
  now: number,
): Partial<DrawRow> {
  requireWorkInTime(ownExam, answeredAt, now);
  return isPastDue(now, ownExam.clock.dueAt)
    ? { lateAnswer: answer, lateAt: new Date(now) }
    : { answer, lateAnswer: null, lateAt: null };
}

export async function storeAnswer(
  db: Database,
  ownExam: OwnExam,
  sent: SavedAnswer,
  now: number,
): Promise<void> {
  const { draw, answer } = await readAnswer(db, ownExam, sent);
  const answeredAt = new Date(Math.min(sent.answeredAt, now));
  // A stored time in the future is from before the clock was set back, so it outranks nothing.
  // `now` is the start of this request, and a later request may have been faster.
  const present = new Date(Math.max(now, Date.now()));
  const stored = draw.answeredAt;
  if (stored && answeredAt <= stored && stored <= present) return;

  const given = { answer, answeredAt: answeredAt.getTime() };
  const data =
    ownExam.exam.kind === "problem-set"
      ? planAnswer(ownExam, draw, given, now)
      : planExamAnswer(ownExam, given, now);
  if (!data) return;
  const replaceable = [
    { answeredAt: null },
    { answeredAt: { lt: answeredAt } },
    { answeredAt: stored },
  ];
  await db.draw.updateMany({
    where: { id: draw.id, OR: replaceable, assignment: { class: { archivedAt: null } } },
    data: { ...data, answeredAt },
  });
}

const answerRow = z.object({ taskId: z.string(), answer: z.string() });

/** The latest answer to each question of a sitting that has one, by the task's id. */
export async function loadAnswers(
  db: Database,
  sittingId: string,
): Promise<Record<string, string>> {
  const rows = await db.$sql.rows(
    answerRow,
    sql`
    SELECT "taskId", COALESCE("lateAnswer", "answer", '') AS "answer" FROM "Draw"
    WHERE "sittingId" = ${sittingId} AND "answeredAt" IS NOT NULL`,
  );
  return Object.fromEntries(rows.map(({ taskId, answer }) => [taskId, answer]));
}

/** Marks an answer of a problem set now. */
export async function checkAnswer(
  db: Database,
  ownExam: OwnExam,
  sent: AnswerToCheck,
  now: number,
): Promise<void> {
  const { draw, answer } = await readAnswer(db, ownExam, sent);
  await spendTry(db, ownExam, draw, answer, now);
}
