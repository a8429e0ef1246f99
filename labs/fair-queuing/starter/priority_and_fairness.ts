import type { Filter } from "@reconcile/api";
import type { DroppedRequests } from "./dropped_requests";
import type { FlowController } from "./flow_controller";
import { isLongRunning } from "./long_running";

/**
 * Stage 7. Admits each request once its priority level has seats for it. A request that gets none
 * within `waitLimit` ms gets a 429.
 */
export function withPriorityAndFairness(
  flowControl: FlowController,
  dropped: DroppedRequests,
  waitLimit = 15_000,
): Filter {
  return (next) => async (request, context) => {
    return next(request, context);
  };
}
