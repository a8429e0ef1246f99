import { Simulation, type Trace } from "@/lib/sim";
import type { ScenarioAction } from "@/lib/sim/scenario";
import { omissions, rolloutWithout, specWithout } from "./omissions";
import { brokenImage } from "./play/rollout";
import { sizeOf } from "./solution/objects";
import { rollback } from "./solution/revisions";

const replicas = 3;
export const figureLimit = 90_000;

/** Three pods under load. An action named after an omission leaves that safeguard out from the start. */
export function runRollout(actions: readonly ScenarioAction[], until: number): Trace {
  const custom = actions.filter((action) => action.kind === "custom");
  const omitted = omissions.filter((omission) => custom.some(({ id }) => id === omission));
  const sim = new Simulation({ seed: 3 });
  const rollout = rolloutWithout(omitted, sim, replicas);
  rollout.edit({ progressDeadlineSeconds: 20 });
  let version = 1;
  const release = (image: string) =>
    rollout.edit({ template: specWithout(omitted, image, replicas).template });
  for (const { at, id } of custom) {
    rollout.clock.setTimer(at, () => {
      const { deployment, replicaSets } = rollout;
      const paused = deployment.spec?.paused;
      if (id === "release") release(`v${++version}`);
      if (id === "break") release(brokenImage);
      if (id === "pause") rollout.edit({ paused: !paused });
      if (id === "scale")
        rollout.edit({ replicas: sizeOf(deployment) === replicas ? 2 * replicas : replicas });
      if (id === "undo" && !paused && replicaSets.length > 1)
        rollout.edit({ ...rollback(deployment, replicaSets).spec });
    });
  }
  rollout.advance(until);
  return sim.trace();
}
