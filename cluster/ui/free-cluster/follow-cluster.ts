import type { ConsoleStore } from "../store/store";
import type { SavedClusters } from "./saved-clusters";

/** A visible tab checks this often, in ms, as a lab's draft does. */
const checkEveryMs = 5_000;
/** After a pause of this length, the student may be coming from another window or device. */
const pauseMs = 2_000;

/** Calls `reopen` when the cluster has continued in another tab or on another device, until the signal aborts. */
export function followCluster(
  store: Pick<ConsoleStore, "holdCommands">,
  repository: Pick<SavedClusters, "isBehind">,
  reopen: () => void,
  signal: AbortSignal,
): void {
  let lastKeyAt = -Infinity;

  async function check(): Promise<void> {
    if (!document.hidden && (await repository.isBehind()) && !signal.aborted) reopen();
  }

  // The check usually ends before the command has been typed.
  function checkBeforeCommand({ timeStamp }: KeyboardEvent): void {
    if (timeStamp - lastKeyAt > pauseMs) store.holdCommands(check());
    lastKeyAt = timeStamp;
  }

  const timer = setInterval(() => void check(), checkEveryMs);
  signal.addEventListener("abort", () => clearInterval(timer));
  for (const type of ["visibilitychange", "focus", "online"])
    addEventListener(type, () => void check(), { signal });
  addEventListener("keydown", checkBeforeCommand, { signal, capture: true });
}
