import { valuesIn } from "@/lib/contract/prediction";
import type { DailyReviewPrediction } from "@/lib/content/model/types";
import { stream } from "@/lib/sim/random/streams";

export function shuffleOptions<T>(options: readonly T[], seed: number): T[] {
  const random = stream(seed, "options");
  return options
    .map((option) => ({ option, rank: random.next() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ option }) => option);
}

/** A prediction's choices in a new order, unless theirs has a meaning. Events to be put in order never come sorted. */
export function shuffledChoices(
  prediction: Pick<DailyReviewPrediction, "kind" | "answer" | "choices" | "keepsOrder">,
  seed: number,
): DailyReviewPrediction["choices"] {
  const { kind, answer, choices, keepsOrder } = prediction;
  if (keepsOrder || choices.every(({ label }) => /^\d+$/.test(label))) return choices;
  const order = shuffleOptions(choices, seed);
  const isSorted = String(order.map(({ value }) => value)) === String(valuesIn(answer));
  return kind === "order" && isSorted ? choices : order;
}
