import { processState } from "@/lib/config/process-state";
import type { ContentStore } from "./content-store";
import { openWatched } from "./live";

/**
 * Next loads one copy of the content's code when the server starts, and a second for the first
 * page. They share a store, so that the course is read once. A later copy may follow an edit of the
 * code, and opens its own.
 */
export function openForNextDev(): ContentStore {
  const { unclaimedStore } = processState;
  const store = unclaimedStore ?? openWatched();
  const isFirstCopy = unclaimedStore === undefined;
  processState.unclaimedStore = isFirstCopy ? store : null;
  return store;
}
