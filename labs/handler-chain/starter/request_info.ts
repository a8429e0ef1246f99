import type { HttpRequest, RequestInfo } from "@reconcile/api";
import { isPathSegment, queryOf } from "./query";

/**
 * Stage 1. Parses a request's method and URL into a RequestInfo. Hover over RequestInfo to see its
 * fields.
 */
export function requestInfoOf({ method, url }: HttpRequest): RequestInfo {
  throw new Error("not written yet: requestInfoOf");
}
