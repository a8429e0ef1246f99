import { losses, rolloutWithout, specWithout } from "@/labs/rolling-update/public/predictions";
import { Simulation } from "@/lib/sim";

/** Replaces three pods that have every safeguard except the `preStop` sleep, and counts the lost requests. */
export function stopWithoutSleep(): string[] {
  const rollout = rolloutWithout(["preStop"], new Simulation({ seed: 3 }), 3);
  rollout.advance(2_000);
  rollout.edit({ template: specWithout(["preStop"], "v2", 3).template });
  rollout.finish(120_000);
  const { outcomes } = rollout.balancer!;
  const lost = losses.filter((loss) => outcomes[loss] > 0);
  return [
    `served: ${outcomes.served}`,
    `lost: ${lost.map((loss) => `${outcomes[loss]} ${loss}`).join(", ") || "none"}`,
  ];
}
