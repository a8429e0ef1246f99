import type { AppendEntriesResponse, Json } from "@reconcile/api";
import { maybeCommit } from "./commit";
import type { Server } from "./server";
import { sendSnapshot } from "./snapshot";

/**
 * Stage 3. Appends a command to the leader's own log, counts that copy toward the majority, and
 * sends the entry to the others.
 */
export function propose(server: Server, command: Json): void {
  throw new Error("not written yet: propose");
}

/**
 * Sends a follower the next entries, within the limits of its `Progress`. With `evenEmpty`, it
 * sends a message even if there are no entries, to deliver the commit index or to probe the
 * follower's log. Returns whether a message was sent.
 */
export function sendAppend(
  server: Server,
  to: string,
  options: { readonly evenEmpty: boolean },
): boolean {
  throw new Error("not written yet: sendAppend");
}

/** Handles a follower's response from the current term. */
export function handleAppendEntriesResponse(
  server: Server,
  from: string,
  response: AppendEntriesResponse,
): void {
  throw new Error("not written yet: handleAppendEntriesResponse");
}
