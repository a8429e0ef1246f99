import type { FlowSchema, RequestInfo, UserInfo } from "@reconcile/api";

/** Stage 1. Whether any of the schema's rules matches the request. */
export function matchesFlowSchema(schema: FlowSchema, info: RequestInfo, user: UserInfo): boolean {
  throw new Error("not written yet: matchesFlowSchema");
}

/** Stage 1. Returns the FlowSchema that applies to the request, or undefined if none matches. */
export function classify(
  schemas: readonly FlowSchema[],
  info: RequestInfo,
  user: UserInfo,
): FlowSchema | undefined {
  throw new Error("not written yet: classify");
}

/**
 * Stage 1. Returns the string that distinguishes this request's flow from other flows in the same
 * schema.
 */
export function flowDistinguisher(schema: FlowSchema, info: RequestInfo, user: UserInfo): string {
  throw new Error("not written yet: flowDistinguisher");
}
