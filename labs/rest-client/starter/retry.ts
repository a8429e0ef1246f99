import type { HttpRequest, HttpResponse } from "@reconcile/api";
import type { RESTClient } from "./rest_client";

/**
 * Stage 2. Sends a request, retrying up to `maxRetries` times. Resolves to the last response, or
 * rejects with the last connection error.
 */
export async function sendWithRetry(
  client: RESTClient,
  request: HttpRequest,
  maxRetries: number,
): Promise<HttpResponse> {
  const { clock, roundTripper } = client.config;
  return await roundTripper(request);
}
