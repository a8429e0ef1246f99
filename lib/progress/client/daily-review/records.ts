/** The review log in this browser. Ordinary pages load this file, so it must not import the scheduler. */
import { joinAnswers, type DailyReviewRecord } from "../../daily-review-log";
import { call, type Fetch } from "../http";
import type { Storage } from "../storage";

/** Adds answers. An item that gains one is sent to the account with the next push. */
export async function addDailyReviews(
  storage: Storage,
  records: readonly DailyReviewRecord[],
): Promise<void> {
  for (const { item, answers } of records) {
    await storage.update("reviews", item, (stored) =>
      stored && hasAnswers(stored, answers)
        ? stored
        : { item, answers: joinAnswers(answers, stored?.answers ?? []), synced: false },
    );
  }
}

/** Notes that the account has these answers. An item that has others too is still to be sent. */
export async function markDailyReviewsSent(
  storage: Storage,
  records: readonly DailyReviewRecord[],
): Promise<void> {
  for (const record of records) {
    await storage.update("reviews", record.item, (stored) => ({
      item: record.item,
      answers: joinAnswers(stored?.answers ?? [], record.answers),
      synced: !stored || stored.synced || hasAnswers(record, stored.answers),
    }));
  }
}

/**
 * Fetches the answers that other devices have given. Resolves to false if the account did not respond.
 * @param scope `all` also finds answers that the account has lost, as after a restored backup, and marks them to be sent again
 */
export async function pullDailyReviews(
  storage: Storage,
  fetcher: Fetch,
  scope: "new" | "all",
): Promise<boolean> {
  const since = scope === "all" ? 0 : ((await storage.get("reviewNotes", notesKey))?.since ?? 0);
  const response = await call<{ reviews: DailyReviewRecord[]; next: number }>(
    fetcher,
    "GET",
    `/api/review?since=${since}`,
    undefined,
    { patienceMs: 15_000 },
  );
  if (response.kind !== "ok") return false;
  const { reviews, next } = response.value;
  const inBrowser = new Map((await storage.all("reviews")).map((record) => [record.item, record]));
  const withNewAnswers = reviews.filter(
    ({ item, answers }) => !hasAnswers(inBrowser.get(item), answers),
  );
  await markDailyReviewsSent(storage, withNewAnswers);
  if (since === 0) {
    const inAccount = new Map(reviews.map((record) => [record.item, record]));
    for (const { item, answers, synced } of inBrowser.values()) {
      if (synced && !hasAnswers(inAccount.get(item), answers))
        await storage.update("reviews", item, (stored) => stored && { ...stored, synced: false });
    }
  }
  await storage.update("reviewNotes", notesKey, (stored) => ({ ...stored, since: next }));
  return true;
}

/** The key of the only record in the store `reviewNotes`. */
export const notesKey = "notes";

function hasAnswers(
  record: DailyReviewRecord | undefined,
  answers: DailyReviewRecord["answers"],
): boolean {
  const known = new Set(record?.answers.map(({ at }) => at));
  return answers.every(({ at }) => known.has(at));
}
