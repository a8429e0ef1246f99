import { errorToAPIStatus } from "@reconcile/api";
import type { BodyStream, HttpResponse, KubernetesObject, List, Watch } from "@reconcile/api";

/** Creates a JSON response for an object or a list. */
export function objectResponse(
  status: number,
  object: KubernetesObject | List<KubernetesObject>,
): HttpResponse {
  return { status, headers: { "content-type": "application/json" }, body: JSON.stringify(object) };
}

/**
 * Converts a thrown error to a Status response. Anything other than a StatusError becomes a 500.
 * `details.retryAfterSeconds` is also sent as a header.
 */
export function errorResponse(error: unknown): HttpResponse {
  const status = errorToAPIStatus(error);
  const response = objectResponse(status.code ?? 500, {
    kind: "Status",
    apiVersion: "v1",
    ...status,
  } as KubernetesObject);
  const seconds = status.details?.retryAfterSeconds;
  return seconds
    ? { ...response, headers: { ...response.headers, "retry-after": String(seconds) } }
    : response;
}

/** Streams a watch's events, one JSON object per line. */
export function watchResponse(watch: Watch<KubernetesObject>): HttpResponse {
  const body: BodyStream = {
    async read() {
      const event = await watch.next();
      return event === undefined ? undefined : `${JSON.stringify(event)}\n`;
    },
    close() {
      watch.stop();
    },
  };
  return { status: 200, headers: { "content-type": "application/json" }, body };
}
