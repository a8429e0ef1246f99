import { type FSWatcher, lstatSync, readdirSync, watch } from "node:fs";
import path from "node:path";

/** An editor's save is a burst of events, so the callback waits for this many ms without one. */
const quietMs = 20;
/** On Linux, Node's recursive watcher loses a file once an editor has replaced it. */
const recursive = process.platform !== "linux";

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
  const watchers = new Map<string, FSWatcher>();
  let debounceTimer: NodeJS.Timeout | undefined;

  function add(folder: string): void {
    try {
      const watcher = watch(/* turbopackIgnore: true */ folder, { recursive }, (event, name) => {
        if (!recursive && event === "rename" && name) addIfFolder(folder, name);
        clearTimeout(debounceTimer);
        debounceTimer = setTimeout(checkForChanges, quietMs);
      });
      watchers.get(folder)?.close();
      watchers.set(
        folder,
        watcher.on("error", () => watcher.close()),
      );
      if (recursive) return;
      for (const entry of readdirSync(/* turbopackIgnore: true */ folder, { withFileTypes: true }))
        if (entry.isDirectory()) addIfFolder(folder, entry.name);
    } catch {
      // The folder is missing, or the system has no watchers left. The interval covers both.
    }
  }

  function addIfFolder(parent: string, name: string): void {
    const place = path.join(/* turbopackIgnore: true */ parent, name);
    try {
      if (!name.startsWith(".") && lstatSync(/* turbopackIgnore: true */ place).isDirectory())
        add(place);
    } catch {
      // The event was for a deletion.
    }
  }

  folders.forEach(add);
  const pollTimer = setInterval(checkForChanges, intervalMs);
  return () => {
    clearInterval(pollTimer);
    clearTimeout(debounceTimer);
    for (const watcher of watchers.values()) watcher.close();
  };
}
