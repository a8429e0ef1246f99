import * as z from "zod";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { sql, type Statements } from "@/lib/db/sql";
import { TooLarge } from "@/lib/i18n/too-large";
import {
  type DailyReviewAnswer,
  dailyReviewItemPattern,
  dailyReviewLimits,
  type DailyReviewRecord,
  dailyReviewResults,
} from "./daily-review-log";

export const dailyReviewTime = z.number().int().min(0).max(dailyReviewLimits.latestTime);
const result = z.enum(dailyReviewResults);

export const dailyReviewsSchema = z
  .array(
    z.object({
      item: z.string().regex(dailyReviewItemPattern),
      answers: z
        .array(z.object({ at: dailyReviewTime, result }))
        .max(dailyReviewLimits.answersPerItem),
    }),
  )
  .max(dailyReviewLimits.itemsPerRequest);

const answerRow = z.object({ item: z.string(), answeredAt: z.date(), result, storedAt: z.date() });
const countRow = z.object({ items: z.number() });

/** A write may be committed this long after the time that it carries, or come from a server with a slower clock. */
const overlapMs = 60_000;

/** Adds answers to the account's log. Answers that it already has change nothing. */
export async function mergeDailyReviews(
  tx: Statements,
  userId: string,
  records: readonly DailyReviewRecord[],
  now: Date,
): Promise<void> {
  if (records.length === 0) return;
  for (const { item, answers } of records) {
    for (const answer of answers) {
      await tx.run(sql`
        INSERT INTO "ReviewAnswer" ("userId", "item", "answeredAt", "result", "storedAt")
        VALUES (${userId}, ${item}, ${new Date(answer.at)}, ${answer.result}, ${now})
        ON CONFLICT DO NOTHING`);
    }
    await tx.run(sql`
      DELETE FROM "ReviewAnswer" WHERE "userId" = ${userId} AND "item" = ${item} AND "answeredAt" NOT IN (
        SELECT "answeredAt" FROM "ReviewAnswer" WHERE "userId" = ${userId} AND "item" = ${item}
        ORDER BY "answeredAt" DESC LIMIT ${dailyReviewLimits.answersPerItem})`);
  }
  const [counts] = await tx.rows(
    countRow,
    sql`SELECT COUNT(DISTINCT "item") AS "items" FROM "ReviewAnswer" WHERE "userId" = ${userId}`,
  );
  if ((counts?.items ?? 0) > dailyReviewLimits.items)
    throw new TooLarge("reviews", dailyReviewLimits.items);
}

/** The rows of the viewer's log that were stored at `since` or later. */
export function dailyReviewRows(
  db: Database,
  viewer: Pick<Viewer, "id">,
  since = 0,
): Promise<z.infer<typeof answerRow>[]> {
  return db.$sql.rows(
    answerRow,
    sql`
    SELECT "item", "answeredAt", "result", "storedAt" FROM "ReviewAnswer"
    WHERE "userId" = ${viewer.id} AND "storedAt" >= ${new Date(since)} ORDER BY "item", "answeredAt"`,
  );
}

/** The same answers by item. `next` is the `since` for the browser's next request. */
export async function getDailyReviews(
  db: Database,
  viewer: Viewer,
  since: number,
  now = Date.now(),
): Promise<{ reviews: DailyReviewRecord[]; next: number }> {
  const byItem = new Map<string, DailyReviewAnswer[]>();
  for (const row of await dailyReviewRows(db, viewer, since)) {
    if (!byItem.has(row.item)) byItem.set(row.item, []);
    byItem.get(row.item)?.push({ at: row.answeredAt.getTime(), result: row.result });
  }
  return {
    reviews: [...byItem].map(([item, answers]) => ({ item, answers })),
    next: now - overlapMs,
  };
}
