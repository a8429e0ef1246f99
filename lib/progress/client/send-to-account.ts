import { isTooLargeForAccount } from "@/lib/contract/work";
import { dailyReviewLimits } from "../daily-review-log";
import { newWriter } from "./device";
import { call, type Fetch } from "./http";
import type { Stores } from "./storage";
import type { MergeResult } from "./types";

/** Records on their way into the account. */
export type UnsentRecords = {
  readonly [
    N in "lessons" | "answers" | "stages" | "reviews" | "kept" | "drafts"
  ]: readonly Stores[N][];
};

export const noRecords: UnsentRecords = {
  lessons: [],
  answers: [],
  stages: [],
  reviews: [],
  kept: [],
  drafts: [],
};
/** How many records of each kind go into one request. Earlier versions matter least, so they go last. */
const batchSizes = {
  lessons: 400,
  answers: 1000,
  stages: 400,
  reviews: dailyReviewLimits.itemsPerRequest,
  drafts: 10,
  kept: 10,
} as const;
export const refusalStatuses = [400, 413, 422];

export interface SendResult {
  /** The records that the account has acknowledged. */
  readonly accepted: UnsentRecords;
  /** The records that it will never take, because they are too large or invalid. */
  readonly refused: UnsentRecords;
  /** False if the server stopped responding or the session ended. The other records were then not sent. */
  readonly complete: boolean;
  /** Null if no record was accepted. */
  readonly result: MergeResult | null;
}

/** Decides between two drafts of a lab: the student is asked when they open it, or the newer one wins. */
export type DraftRule = "ask" | "newer";

/** Sends records to the account in batches. A record that it refuses does not hold up the others. */
export async function sendToAccount(
  fetcher: Fetch,
  unsent: UnsentRecords,
  rule: DraftRule = "ask",
): Promise<SendResult> {
  // Sending these would only use up the account's requests for this minute.
  const [drafts, largeDrafts] = splitBySize(unsent.drafts);
  const [kept, largeKept] = splitBySize(unsent.kept);
  let refused: UnsentRecords = { ...noRecords, drafts: largeDrafts, kept: largeKept };
  let accepted = noRecords;
  let result: MergeResult | null = null;
  const waiting = splitIntoBatches({ ...unsent, drafts, kept });
  for (let part = waiting.shift(); part; part = waiting.shift()) {
    const answer = await call<MergeResult>(fetcher, "POST", "/api/progress/merge", {
      ...toRequestBody(part),
      keepsDrafts: rule === "ask",
    });
    if (answer.kind === "ok") {
      accepted = join(accepted, part);
      result = result ? addResults(result, answer.value) : answer.value;
    } else if (answer.kind === "offline" || !refusalStatuses.includes(answer.status))
      return { accepted, refused, complete: false, result };
    else if (countRecords(part) === 1) refused = join(refused, part);
    // Halving finds one bad record among a thousand in about twenty requests.
    else waiting.unshift(...splitIntoBatches(part, Math.ceil(countRecords(part) / 2)));
  }
  return { accepted, refused, complete: true, result };
}

function splitBySize<T extends Stores["drafts" | "kept"]>(
  texts: readonly T[],
): [fit: T[], large: T[]] {
  const large = texts.filter(({ files }) => isTooLargeForAccount(files));
  return [texts.filter((text) => !large.includes(text)), large];
}

function splitIntoBatches(records: UnsentRecords, size?: number): UnsentRecords[] {
  return (Object.keys(batchSizes) as (keyof UnsentRecords)[]).flatMap((kind) => {
    const step = size ?? batchSizes[kind];
    const all = records[kind];
    return Array.from({ length: Math.ceil(all.length / step) }, (_, index) => ({
      ...noRecords,
      [kind]: all.slice(index * step, (index + 1) * step),
    }));
  });
}

export const countRecords = (part: UnsentRecords): number =>
  Object.values(part).reduce((sum, records) => sum + records.length, 0);

function join(a: UnsentRecords, b: UnsentRecords): UnsentRecords {
  return {
    lessons: [...a.lessons, ...b.lessons],
    answers: [...a.answers, ...b.answers],
    stages: [...a.stages, ...b.stages],
    reviews: [...a.reviews, ...b.reviews],
    kept: [...a.kept, ...b.kept],
    drafts: [...a.drafts, ...b.drafts],
  };
}

function addResults(a: MergeResult, b: MergeResult): MergeResult {
  return {
    drafts: a.drafts + b.drafts,
    lessons: a.lessons + b.lessons,
    quizAnswers: a.quizAnswers + b.quizAnswers,
    bothKept: [...a.bothKept, ...b.bothKept],
  };
}

function toRequestBody({ lessons, answers, stages, reviews, kept, drafts }: UnsentRecords) {
  return {
    device: newWriter(),
    drafts: drafts.map(({ lab, files, starter, savedAt }) => ({ lab, files, starter, savedAt })),
    kept: kept.map(({ lab, files, why, savedAt }) => ({ lab, files, why, savedAt })),
    lessons: lessons.map(({ lesson, readAt }) => ({ lesson, readAt })),
    stages: stages.map(({ synced: _, ...record }) => record),
    reviews: reviews.map((record) => ({ item: record.item, answers: record.answers })),
    quizAnswers: answers.map(({ lesson, question, options, correct, answeredAt }) => ({
      lesson,
      question,
      options,
      correct,
      answeredAt,
    })),
  };
}
