import type { HttpRequest, HttpResponse } from "@reconcile/api";
import type { RESTClient } from "./rest_client";

/**
 * Sends a request. It retries after a 429 or 5xx that has `Retry-After` in seconds, and after a
 * connection error in a GET. When no retries are left, it returns the last response or throws the
 * last error. See client-go's rest/with_retry.go, which retries a watch after fewer kinds of
 * connection errors.
 */
export async function sendWithRetry(
  client: RESTClient,
  request: HttpRequest,
  maxRetries: number,
): Promise<HttpResponse> {
  const { clock, roundTripper } = client.config;
  for (let attempt = 0; ; attempt++) {
    let wait: number | undefined;
    let response: HttpResponse | undefined;
    let error: unknown;
    try {
      response = await roundTripper(request);
      wait = askedToWait(response);
    } catch (failure) {
      error = failure;
      // Retry only reads. A write may have taken effect before the connection failed, and only the
      // caller knows whether it is safe to repeat.
      if (request.method === "GET") wait = 1;
    }
    if (wait === undefined || attempt >= maxRetries) {
      if (response) return response;
      throw error;
    }
    if (typeof response?.body === "object") response.body.close();
    await clock.sleep(wait * 1000);
    await client.rateLimiter?.wait();
  }
}

/** Returns the seconds in `Retry-After`, or undefined if the response does not ask for a retry. */
function askedToWait({ status, headers }: HttpResponse): number | undefined {
  if (status !== 429 && status < 500) return undefined;
  const seconds = headers["retry-after"];
  return seconds !== undefined && /^[0-9]+$/.test(seconds) ? Number(seconds) : undefined;
}
