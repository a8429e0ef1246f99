import type { Mission } from "@/lib/contract/mission";
import { variantOf, type Variant } from "@/lib/contract/mission-variant";

/** The variant with the lowest seed that has as many of these causes as one seed can. */
export function variantWith(mission: Mission, causes: readonly string[]): Variant {
  const wanted = Math.min(causes.length, mission.causesAtOnce);
  for (let seed = 1; ; seed++) {
    const variant = variantOf(mission, seed);
    if (variant.causes.filter((id) => causes.includes(id)).length === wanted) return variant;
  }
}

/** Returns a small set of variants that covers every cause. */
export function coveringVariants(mission: Mission): Variant[] {
  const variants: Variant[] = [];
  let left = mission.causes.map(({ id }) => id);
  do {
    const variant = variantWith(mission, left);
    variants.push(variant);
    left = left.filter((id) => !variant.causes.includes(id));
  } while (left.length > 0);
  return variants;
}

export const nameOf = ({ seed, causes }: Variant): string =>
  `seed ${seed}${causes.length > 0 ? ` (${causes.join(", ")})` : ""}`;
