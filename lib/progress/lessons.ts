import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import { type EvidenceByLab, groupEvidence } from "@/lib/contract/evidence";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import type { LocalPass, QuizAnswer } from "./client/types";
import { listGradeEvidence } from "./grade-evidence";
import { ownSubmissions } from "./own-submissions";
import { toEvidence } from "./stage-records";

export interface LessonState {
  readonly lesson: string;
  readonly readAt: number;
}

export interface AnswerState extends QuizAnswer {
  readonly lesson: string;
}

const time = z.date().transform((date) => date.getTime());
const optionIds = z
  .string()
  .transform((json): unknown => JSON.parse(json))
  .pipe(z.array(z.string()));
const lessonRow = z.object({ lesson: z.string(), readAt: time });
const answerRow = z.object({
  lesson: z.string(),
  question: z.string(),
  options: optionIds,
  correct: z.boolean(),
  answeredAt: time,
});
const stageRow = z.object({
  lab: z.string(),
  stage: z.string(),
  doneAt: time,
  labVersion: z.string(),
  result: z.enum(["passed", "passed-alone"]),
});
const passRow = z.object({
  lab: z.string(),
  labVersion: z.string(),
  submissionId: z.string(),
  passedAt: time,
});

/** The lessons that the viewer has read, their answers, and the evidence of their labs. Times in ms since the epoch. */
export async function getProgress(
  db: Database,
  viewer: Viewer,
): Promise<{
  lessons: readonly LessonState[];
  quizAnswers: readonly AnswerState[];
  evidence: EvidenceByLab;
}> {
  const [lessons, quizAnswers, records, grades] = await Promise.all([
    db.$sql.rows(
      lessonRow,
      sql`
      SELECT "lesson", "readAt" FROM "LessonProgress" WHERE "userId" = ${viewer.id} ORDER BY "readAt"`,
    ),
    db.$sql.rows(
      answerRow,
      sql`
      SELECT "lesson", "question", "options", "correct", "answeredAt" FROM "QuizAnswer"
      WHERE "userId" = ${viewer.id} ORDER BY "answeredAt"`,
    ),
    db.$sql.rows(
      stageRow,
      sql`
      SELECT "lab", "stage", "doneAt", "labVersion", "result" FROM "StageProgress"
      WHERE "userId" = ${viewer.id} ORDER BY "doneAt"`,
    ),
    listGradeEvidence(db, viewer),
  ]);
  const evidence = groupEvidence([
    ...records.map((record) => [record.lab, [toEvidence(record)]] as const),
    ...grades.map((grade) => [grade.lab, grade.evidence] as const),
  ]);
  return { lessons, quizAnswers, evidence };
}

export interface PassState extends LocalPass {
  readonly submissionId: string;
}

/** The labs that the viewer has passed for the record. */
export async function getPasses(db: Database, viewer: Viewer): Promise<readonly PassState[]> {
  return db.$sql.rows(
    passRow,
    sql`
    SELECT p."lab", p."labVersion", "submissionId", "passedAt"
    FROM "LabPass" p JOIN ${ownSubmissions(viewer.id)} s ON s."id" = p."submissionId"
    WHERE p."userId" = ${viewer.id}
    ORDER BY "passedAt"`,
  );
}
