import type { Text } from "@/lib/contract/text";
import type { Context } from "./student";

interface Load {
  readonly accepted: readonly number[];
  readonly failed: readonly number[];
  readonly downFor: number;
}

/** Fails, with a picture, if a cost is over its budget. */
export function expectWithin(
  t: Context,
  used: number,
  budget: number,
  what: Text,
  load?: Load,
): void {
  if (used <= budget) return;
  const sim = t.sim();
  sim.spawn("apiserver", () => ({}));
  sim.state("apiserver", { used, budget, ...load });
  t.expect(used, {
    en: `Your code is over budget. ${what.en}`,
    zh: `超出了预算。${what.zh}`,
  }).toBeLessThanOrEqual(budget);
}
