import type { WatcherMode, ZooKeeperEventType, ZooKeeperWatcher } from "@reconcile/api";
import { parentOf } from "./path_utils";

/** Stores the watchers of each path. It follows server/watch/WatchManager.java. */
export class WatchManager {
  /** The modes of each watch, keyed by path and then by watcher. */
  readonly #table = new Map<string, Map<ZooKeeperWatcher, Set<WatcherMode>>>();

  /** Adds a watch. Returns false if it already existed. */
  addWatch(path: string, watcher: ZooKeeperWatcher, mode: WatcherMode = "STANDARD"): boolean {
    const watchers = this.#table.get(path) ?? new Map<ZooKeeperWatcher, Set<WatcherMode>>();
    const modes = watchers.get(watcher) ?? new Set<WatcherMode>();
    const isNew = !modes.has(mode);
    this.#table.set(path, watchers.set(watcher, modes.add(mode)));
    return isNew;
  }

  /** Whether the watcher watches this path in `mode`, or in any mode if `mode` is omitted. */
  containsWatcher(path: string, watcher: ZooKeeperWatcher, mode?: WatcherMode): boolean {
    const modes = this.#table.get(path)?.get(watcher);
    return modes !== undefined && (mode === undefined || modes.has(mode));
  }

  /**
   * Removes the watch in `mode`, or in all modes if `mode` is omitted. Returns whether there was
   * one.
   */
  removeWatch(path: string, watcher: ZooKeeperWatcher, mode?: WatcherMode): boolean {
    const watchers = this.#table.get(path);
    const modes = watchers?.get(watcher);
    if (watchers === undefined || modes === undefined) return false;
    const removed = mode === undefined || modes.delete(mode);
    if (mode === undefined || modes.size === 0) watchers.delete(watcher);
    if (watchers.size === 0) this.#table.delete(path);
    return removed;
  }

  /** Removes everything that belongs to this watcher. */
  removeWatcher(watcher: ZooKeeperWatcher): void {
    for (const path of [...this.#table.keys()]) this.removeWatch(path, watcher);
  }

  /**
   * Notifies the watchers of `path`, except those in `suppress`, which already know of this change.
   * Each watcher is notified once, even if it has several watches. Returns all watchers, including
   * the suppressed ones.
   */
  triggerWatch(
    path: string,
    type: ZooKeeperEventType,
    suppress?: ReadonlySet<ZooKeeperWatcher>,
  ): ReadonlySet<ZooKeeperWatcher> {
    const watching = new Set(this.#table.get(path)?.keys());
    // Remove the one-time watches before notifying anyone, because a watcher may set its next watch
    // in its callback.
    for (const watcher of watching) this.removeWatch(path, watcher, "STANDARD");
    for (let above = path; above !== "/";) {
      above = parentOf(above);
      for (const [watcher, modes] of this.#table.get(above) ?? [])
        if (modes.has("PERSISTENT_RECURSIVE")) watching.add(watcher);
    }
    for (const watcher of watching) if (!suppress?.has(watcher)) watcher({ type, path });
    return watching;
  }
}
