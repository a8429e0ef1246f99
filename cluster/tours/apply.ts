/** The tour of the lesson on `kubectl apply`: one normal run of the cluster, and one more for each step, with that step broken. */
import type { Tour, TourStep } from "@/lib/contract/tour";
import type { Kit } from "@/cluster/live/linker/kit";
import { failureOf } from "./apply/failures";
import { files } from "./apply/files";
import type { StepId } from "./apply/run";
import { setting } from "./apply/setting";
import { normalSteps } from "./apply/steps";

const tour: Tour = {
  ...setting,
  files,
  async run(built) {
    const kit = built as Kit;
    const steps: TourStep[] = [];
    for (const step of await normalSteps(kit))
      steps.push({ ...step, failure: await failureOf(kit, step.id as StepId) });
    return steps;
  },
};

export default tour;
