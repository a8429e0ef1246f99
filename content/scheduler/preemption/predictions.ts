import { pod, victims } from "@/labs/preemption/public/predictions";
import type { Candidate } from "@/labs/preemption/solution/candidate";
import { pickOneNodeForPreemption } from "@/labs/preemption/solution/pick_node";

/** Finds the victims on the try-it's node when a budget protects `report`. */
export async function withBudget(): Promise<string> {
  const outcome = await victims.outcome({ budget: true, cpu: 2 });
  return `victims: ${outcome.victims.join(", ") || "none"}`;
}

/** Chooses between one victim with priority 11 and five with priority 10. */
export function oneOrFive(): string {
  const candidate = (name: string, count: number, priority: number): Candidate => ({
    name,
    victims: {
      pods: Array.from({ length: count }, (_, i) => pod(`${name}-${i}`, { priority })),
      numPDBViolations: 0,
    },
  });
  const chosen = pickOneNodeForPreemption([candidate("n1", 1, 11), candidate("n2", 5, 10)]);
  return `chosen: ${chosen?.name}`;
}
