import { isNeverShown, type ReferencePolicy } from "@/lib/config/references";
import type { MissionListing } from "@/lib/contract/mission";

/**
 * The missions that may put their bug into a source that no student can open.
 * @param labs the ids of the course's labs
 */
export function missionsWithoutSource(
  missions: readonly MissionListing[],
  policy: ReferencePolicy,
  labs: readonly string[],
): MissionListing[] {
  return missions.filter(({ sourceLabs = [] }) =>
    sourceLabs.some((lab) => isNeverShown(policy, labs.includes(lab))),
  );
}
