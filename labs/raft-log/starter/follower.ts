import type { AppendEntries, AppendEntriesResponse } from "@reconcile/api";
import type { Server } from "./server";

/**
 * Stage 1. Handles an AppendEntries from the current leader and returns the response. The caller
 * has already compared the terms and reset the election timer.
 */
export function handleAppendEntries(server: Server, request: AppendEntries): AppendEntriesResponse {
  throw new Error("not written yet: handleAppendEntries");
}
