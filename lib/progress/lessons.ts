import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";

export interface LessonState {
  readonly lesson: string;
  readonly readAt: number;
}

export interface AnswerState {
  readonly lesson: string;
  readonly question: string;
  readonly options: readonly string[];
  readonly correct: boolean;
  readonly answeredAt: number;
}

export interface StageState {
  readonly lab: string;
  readonly stage: string;
  readonly doneAt: number;
}

type AnswerRow = Omit<AnswerState, "options" | "answeredAt"> & {
  options: string;
  answeredAt: Date;
};
const optionIds = z.array(z.string());

/** The lessons that the viewer has read, their answers, and the stages they have finished. Times in ms since the epoch. */
export async function getProgress(
  db: Database,
  viewer: Viewer,
): Promise<{
  lessons: readonly LessonState[];
  quizAnswers: readonly AnswerState[];
  stages: readonly StageState[];
}> {
  const [lessons, answers, stages] = await Promise.all([
    db.$sql.rows<{ lesson: string; readAt: Date }>(sql`
      SELECT "lesson", "readAt" FROM "LessonProgress" WHERE "userId" = ${viewer.id} ORDER BY "readAt"`),
    db.$sql.rows<AnswerRow>(sql`
      SELECT "lesson", "question", "options", "correct", "answeredAt" FROM "QuizAnswer"
      WHERE "userId" = ${viewer.id} ORDER BY "answeredAt"`),
    db.$sql.rows<{ lab: string; stage: string; doneAt: Date }>(sql`
      SELECT "lab", "stage", "doneAt" FROM "StageProgress" WHERE "userId" = ${viewer.id} ORDER BY "doneAt"`),
  ]);
  return {
    lessons: lessons.map(({ lesson, readAt }) => ({ lesson, readAt: readAt.getTime() })),
    quizAnswers: answers.map(({ lesson, question, options, correct, answeredAt }) => ({
      lesson,
      question,
      options: optionIds.parse(JSON.parse(options)),
      correct,
      answeredAt: answeredAt.getTime(),
    })),
    stages: stages.map(({ lab, stage, doneAt }) => ({ lab, stage, doneAt: doneAt.getTime() })),
  };
}

export interface PassState {
  readonly lab: string;
  readonly labVersion: string;
  readonly submissionId: string;
  readonly passedAt: number;
}

/** The labs that the viewer has passed for the record. */
export async function getPasses(db: Database, viewer: Viewer): Promise<readonly PassState[]> {
  const rows = await db.$sql.rows<Omit<PassState, "passedAt"> & { passedAt: Date }>(sql`
    SELECT "lab", "labVersion", "submissionId", "passedAt" FROM "LabPass"
    WHERE "userId" = ${viewer.id} ORDER BY "passedAt"`);
  return rows.map(({ lab, labVersion, submissionId, passedAt }) => ({
    lab,
    labVersion,
    submissionId,
    passedAt: passedAt.getTime(),
  }));
}
