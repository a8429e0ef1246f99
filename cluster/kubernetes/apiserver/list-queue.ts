import { newTimeoutError, type Capabilities, type Filter } from "@reconcile/api";
import { errorResponse } from "@/labs/world/apiserver/responses";

/** The longest time that a request waits for the lists ahead of it, in ms. It ends before kubectl gives up. */
const longestWait = 7_000;
/** A list that takes longer than this many ms is logged, as in Kubernetes. */
const slowList = 500;

/**
 * Gives the API server a finite capacity. It encodes one list at a time, also for a client that has given up, and every other request waits
 * for the lists ahead of it. The filter belongs behind priority and fairness, whose seats then limit the length of the queue.
 * @param bytesPerSecond the speed of the encoding. Without it, lists take no time.
 */
export function withListQueue(
  { clock, log }: Pick<Capabilities, "clock" | "log">,
  bytesPerSecond: number | undefined,
): Filter {
  if (!bytesPerSecond) return (next) => next;
  let busyUntil = 0;
  return (next) => async (request, context) => {
    const arrival = clock.now();
    if (context.info?.verb !== "list") {
      const wait = busyUntil - arrival;
      if (wait > 0) await clock.sleep(Math.min(wait, longestWait));
      return wait > longestWait
        ? errorResponse(newTimeoutError("request did not complete within the allotted timeout", 0))
        : next(request, context);
    }
    const response = await next(request, context);
    const bytes = typeof response.body === "string" ? response.body.length : 0;
    const cost = Math.ceil((1_000 * bytes) / bytesPerSecond);
    busyUntil = Math.max(busyUntil, clock.now()) + cost;
    await clock.sleep(busyUntil - clock.now());
    const total = Math.round(clock.now() - arrival);
    if (total > slowList) {
      log.info(
        `Trace: "List" url:${request.url} user:${context.user?.username} bytes:${bytes} (encoding: ${cost}ms, total time: ${total}ms)`,
      );
    }
    return response;
  };
}
