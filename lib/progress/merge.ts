import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { sql, type Statements } from "@/lib/db/sql";
import { TooLarge } from "@/lib/i18n/too-large";
import { createDraft, readDraft, replaceDraft, storedText, successorOf } from "./drafts";
import { dropOldestCopies, storeCopy, type StoredText } from "./draft-copies";
import { checkFiles, filesSchema } from "./files";
import { mergeDailyReviews, dailyReviewsSchema } from "./daily-reviews";

const id = z
  .string()
  .min(1)
  .max(100)
  .regex(/^[\w./:-]+$/);
const time = z.number().int().nonnegative();

/** What a browser brings into an account: a guest's work on sign-in, or what was done while the server could not be reached. */
export const mergeSchema = z.object({
  device: z.string().min(1).max(64),
  drafts: z
    .array(
      z.object({ lab: id, files: filesSchema, starter: filesSchema.optional(), savedAt: time }),
    )
    .max(50)
    .default([]),
  /** The account's drafts stay even if they are older, because the student will be asked. */
  keepsDrafts: z.boolean().optional(),
  kept: z
    .array(
      z.object({
        lab: id,
        files: filesSchema,
        why: z.enum(["edit", "reset", "conflict", "merge", "restore"]),
        savedAt: time,
      }),
    )
    .max(200)
    .default([]),
  lessons: z
    .array(z.object({ lesson: id, readAt: time }))
    .max(500)
    .default([]),
  quizAnswers: z
    .array(
      z.object({
        lesson: id,
        question: id,
        options: z.array(id).max(20),
        correct: z.boolean(),
        answeredAt: time,
      }),
    )
    .max(2000)
    .default([]),
  stages: z
    .array(
      z.object({
        lab: id,
        stage: id,
        doneAt: time,
        labVersion: z.string().max(100).optional(),
        result: z.enum(["passed", "passed-alone"]).optional(),
      }),
    )
    .max(1000)
    .default([]),
  reviews: dailyReviewsSchema.default([]),
});
export type MergeInput = z.infer<typeof mergeSchema> & { readonly browser?: string | undefined };

export interface MergeOutcome {
  /** How many of each were new to the account. */
  readonly drafts: number;
  readonly lessons: number;
  readonly quizAnswers: number;
  /** Labs where account and browser held different texts: one is the draft, the other is kept as a copy. */
  readonly bothKept: readonly string[];
}

/**
 * An account's limits, ten times a whole course. They are needed because a browser can invent ids.
 */
const accountLimits = { drafts: 200, lessons: 2_000, quizAnswers: 10_000, stages: 5_000 } as const;
const countsRow = z.object({
  drafts: z.number(),
  lessons: z.number(),
  quizAnswers: z.number(),
  stages: z.number(),
});

async function checkRoom(tx: Statements, userId: string, input: MergeInput): Promise<void> {
  const [counts] = await tx.rows(
    countsRow,
    sql`SELECT
    (SELECT COUNT(*) FROM "Draft" WHERE "userId" = ${userId}) AS "drafts",
    (SELECT COUNT(*) FROM "LessonProgress" WHERE "userId" = ${userId}) AS "lessons",
    (SELECT COUNT(*) FROM "QuizAnswer" WHERE "userId" = ${userId}) AS "quizAnswers",
    (SELECT COUNT(*) FROM "StageProgress" WHERE "userId" = ${userId}) AS "stages"`,
  );
  for (const kind of ["drafts", "lessons", "quizAnswers", "stages"] as const) {
    if ((counts?.[kind] ?? 0) + input[kind].length > accountLimits[kind])
      throw new TooLarge(kind, accountLimits[kind]);
  }
}

/**
 * Joins a browser's work with the account's. Loses nothing on either side and may be repeated: the second time changes nothing.
 * A lesson was read and a stage done when that first happened; of two answers to a question the later one counts; of two texts the later one
 * becomes the draft, unless `keepsDrafts` is set, and the other stays as a copy. Everything is stored when this resolves, or nothing is when it throws.
 */
export async function mergeProgress(
  db: Database,
  viewer: Viewer,
  input: MergeInput,
  now = new Date(),
): Promise<MergeOutcome> {
  for (const { files } of [...input.drafts, ...input.kept]) checkFiles(files);
  // A clock that runs ahead must not win for ever.
  const toPastDate = (ms: number) => new Date(Math.min(ms, now.getTime()));
  const { device, browser } = input;
  const textOf = ({ savedAt, ...text }: MergeInput["drafts"][number]) =>
    storedText(viewer, { ...text, device, browser }, toPastDate(savedAt));
  return db.$sql.transaction(async (tx) => {
    await checkRoom(tx, viewer.id, input);
    let drafts = 0;
    const bothKept: string[] = [];
    for (const copy of input.kept) await storeCopy(tx, textOf(copy), copy.why, now);
    for (const draft of input.drafts) {
      const outcome = await mergeDraft(tx, textOf(draft), now, input.keepsDrafts);
      if (outcome !== "known") drafts += 1;
      if (outcome === "both") bothKept.push(draft.lab);
    }
    let lessons = 0;
    for (const { lesson, readAt } of input.lessons)
      lessons += await mergeLesson(tx, viewer.id, lesson, toPastDate(readAt));
    let quizAnswers = 0;
    for (const answer of input.quizAnswers)
      quizAnswers += await mergeAnswer(tx, viewer.id, answer, toPastDate(answer.answeredAt));
    for (const record of input.stages)
      await mergeStage(tx, viewer.id, record, toPastDate(record.doneAt));
    await mergeDailyReviews(tx, viewer.id, input.reviews, now);
    await dropOldestCopies(tx, viewer.id);
    return { drafts, lessons, quizAnswers, bothKept };
  });
}

async function mergeDraft(
  tx: Statements,
  text: StoredText,
  now: Date,
  keepsDraft = false,
): Promise<"new" | "known" | "both"> {
  const { userId, lab, filesHash } = text;
  const row = await readDraft(tx, userId, lab);
  // Another tab may be merging the same work at this moment.
  if (!row) return (await createDraft(tx, text)) ? "new" : mergeDraft(tx, text, now, keepsDraft);
  if (row.filesHash === filesHash) return "known";
  const [known] = await tx.rows(
    z.unknown(),
    sql`
    SELECT "id" FROM "DraftRevision" WHERE "userId" = ${userId} AND "lab" = ${lab} AND "filesHash" = ${filesHash}`,
  );
  if (known) return "known";
  // The incoming text always gets a copy. If the response is lost and the merge is repeated, the
  // text is then known, even if the draft has changed since.
  await storeCopy(tx, text, "merge", now);
  if (!keepsDraft && text.savedAt > row.savedAt) {
    await storeCopy(tx, row, "merge", now);
    await replaceDraft(tx, successorOf(row, text), row.revision);
  }
  return "both";
}

/** Resolves to 1 if it is new to the account, else to 0. So does {@link mergeAnswer}. */
async function mergeLesson(
  tx: Statements,
  userId: string,
  lesson: string,
  readAt: Date,
): Promise<number> {
  const added = await tx.run(sql`
    INSERT INTO "LessonProgress" ("userId", "lesson", "readAt") VALUES (${userId}, ${lesson}, ${readAt})
    ON CONFLICT DO NOTHING`);
  if (added === 0) {
    await tx.run(sql`
      UPDATE "LessonProgress" SET "readAt" = ${readAt}
      WHERE "userId" = ${userId} AND "lesson" = ${lesson} AND "readAt" > ${readAt}`);
  }
  return added;
}

/** Follows `joinPasses`, in one statement, because two devices may send a stage at once. */
async function mergeStage(
  tx: Statements,
  userId: string,
  { lab, stage, labVersion = "", result = "passed" }: MergeInput["stages"][number],
  doneAt: Date,
): Promise<void> {
  await tx.run(sql`
    INSERT INTO "StageProgress" AS known ("userId", "lab", "stage", "labVersion", "result", "doneAt")
    VALUES (${userId}, ${lab}, ${stage}, ${labVersion}, ${result}, ${doneAt})
    ON CONFLICT ("userId", "lab", "stage") DO UPDATE SET
      "doneAt" = CASE WHEN excluded."doneAt" < known."doneAt" THEN excluded."doneAt" ELSE known."doneAt" END,
      "result" = CASE WHEN known."result" = 'passed' THEN 'passed' ELSE excluded."result" END,
      "labVersion" = CASE
        WHEN excluded."labVersion" = '' OR (known."result" = 'passed' AND excluded."result" <> 'passed')
        THEN known."labVersion" ELSE excluded."labVersion" END`);
}

async function mergeAnswer(
  tx: Statements,
  userId: string,
  { lesson, question, correct, ...answer }: MergeInput["quizAnswers"][number],
  answeredAt: Date,
): Promise<number> {
  const options = JSON.stringify(answer.options);
  const added = await tx.run(sql`
    INSERT INTO "QuizAnswer" ("userId", "lesson", "question", "options", "correct", "answeredAt")
    VALUES (${userId}, ${lesson}, ${question}, ${options}, ${correct}, ${answeredAt})
    ON CONFLICT DO NOTHING`);
  if (added === 0) {
    await tx.run(sql`
      UPDATE "QuizAnswer" SET "options" = ${options}, "correct" = ${correct}, "answeredAt" = ${answeredAt}
      WHERE "userId" = ${userId} AND "lesson" = ${lesson} AND "question" = ${question} AND "answeredAt" < ${answeredAt}`);
  }
  return added;
}
