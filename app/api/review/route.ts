import { database } from "@/lib/db";
import { getDailyReviews, dailyReviewTime } from "@/lib/progress";
import { query } from "@/lib/site/json-route";

/** The account's review log: all of it, or what is new `?since=` the last request. Answers arrive through ../progress/merge. */
export const GET = query(async ({ viewer, request }) => {
  const since = Number(new URL(request.url).searchParams.get("since"));
  return getDailyReviews(database(), viewer, dailyReviewTime.parse(since));
});
