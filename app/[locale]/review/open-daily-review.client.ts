import type { Locale } from "@/lib/i18n/locales";
import type { OwnedProgress } from "@/lib/progress/client/progress";
import type { DailyReviewOutline } from "@/lib/progress/client/daily-review/history";
import { DailyReview } from "@/lib/progress/client/daily-review/daily-review";
import { fetchJson } from "./fetch-json";
import { outlineUrl } from "./urls";

/** The reader's review, with the answers from their other devices. Rejects if the course's outline cannot be loaded. */
export async function openDailyReview(
  progress: OwnedProgress,
  locale: Locale,
  scope: "new" | "all",
): Promise<DailyReview> {
  const review = new DailyReview(progress, await fetchJson<DailyReviewOutline>(outlineUrl(locale)));
  await review.sync(scope);
  return review;
}
