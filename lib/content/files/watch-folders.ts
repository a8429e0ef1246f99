import path from "node:path";
import { watch } from "chokidar";

/** An editor's save is a burst of events, so the callback waits for this many ms without one. */
const quietMs = 20;

/**
 * Calls `checkForChanges` whenever a file below the folders may have changed: after change events, and also at
 * an interval, because a folder that is mounted into a container may send none.
 * @returns a function that stops it
 */
export function watchFolders(
  folders: readonly string[],
  intervalMs: number,
  checkForChanges: () => void,
): () => void {
  let debounceTimer: NodeJS.Timeout | undefined;
  function checkSoon(): void {
    clearTimeout(debounceTimer);
    debounceTimer = setTimeout(checkForChanges, quietMs);
  }

  const watcher = watch([...folders], {
    ignoreInitial: true,
    followSymlinks: false,
    ignored: (file) => path.basename(file).startsWith("."),
  })
    .on("all", checkSoon)
    // An edit during the first scan sends no event.
    .on("ready", checkSoon)
    // The interval covers a system that has no watchers left.
    .on("error", () => undefined);
  const pollTimer = setInterval(checkForChanges, intervalMs);

  return () => {
    clearInterval(pollTimer);
    clearTimeout(debounceTimer);
    void watcher.close();
  };
}
