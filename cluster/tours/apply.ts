/** The tour of the lesson on `kubectl apply`: one normal run of the cluster, and one more for each step, with that step broken. */
import type { Tour, TourStep } from "@/lib/contract/tour";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { failureOf } from "./apply/failures";
import { files } from "./apply/files";
import type { StepId } from "./apply/run";
import { setting } from "./apply/setting";
import { normalSteps } from "./apply/steps";

const tour: Tour = {
  ...setting,
  files,
  async run(built) {
    const bundle = built as ClusterBundle;
    const steps: TourStep[] = [];
    for (const step of await normalSteps(bundle))
      steps.push({ ...step, failure: await failureOf(bundle, step.id as StepId) });
    return steps;
  },
};

export default tour;
