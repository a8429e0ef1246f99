import type { Filter, HttpResponse } from "@reconcile/api";
import type { DroppedRequests } from "./dropped_requests";
import type { FlowController } from "./flow_controller";
import { isLongRunning } from "./long_running";

/**
 * How long a request may wait in a queue, in ms. It is a quarter of the request timeout, so the
 * client gets a response before it gives up.
 */
export const defaultWaitLimit = 15_000;

/**
 * Admits each request when its priority level has seats for it
 * (server/filters/priority-and-fairness.go). The response headers identify the schema and the level
 * by UID, because the names that an administrator chose may be sensitive.
 */
export function withPriorityAndFairness(
  flowControl: FlowController,
  dropped: DroppedRequests,
  waitLimit = defaultWaitLimit,
): Filter {
  return (next) => async (request, context) => {
    const { info, user = {} } = context;
    // A watch needs seats only until it has started. Other long-running requests, such as exec,
    // need none.
    if (info === undefined || (isLongRunning(info) && info.verb !== "watch"))
      return next(request, context);
    const classification = flowControl.classify(info, user);
    const { schema, level } = classification;
    let response: HttpResponse | undefined;
    await flowControl.handle(classification, { info, url: request.url, waitLimit }, async () => {
      response = await next(request, context);
    });
    response ??= tooManyRequests(dropped.retryAfter(level.configuration.metadata?.name ?? ""));
    return {
      ...response,
      headers: {
        ...response.headers,
        "x-kubernetes-pf-flowschema-uid": schema.metadata?.uid ?? "",
        "x-kubernetes-pf-prioritylevel-uid": level.configuration.metadata?.uid ?? "",
      },
    };
  };
}

/**
 * The response is plain text, so that an overloaded server spends no time on encoding an object.
 */
function tooManyRequests(retryAfter: number): HttpResponse {
  return {
    status: 429,
    headers: { "content-type": "text/plain; charset=utf-8", "retry-after": String(retryAfter) },
    body: "Too many requests, please try again later.",
  };
}
