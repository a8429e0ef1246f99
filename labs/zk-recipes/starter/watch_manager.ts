import type { WatcherMode, ZooKeeperEventType, ZooKeeperWatcher } from "@reconcile/api";
import { parentOf } from "./path_utils";

/** A table of the watchers registered on each path. */
export class WatchManager {
  /** Stage 4: one-time watches. Stage 5: the other modes. Returns true if the watch is new. */
  addWatch(path: string, watcher: ZooKeeperWatcher, mode: WatcherMode = "STANDARD"): boolean {
    throw new Error("not written yet: WatchManager.addWatch");
  }

  /** Stage 4. Removes all of a watcher's watches, for example when its client disconnects. */
  removeWatcher(watcher: ZooKeeperWatcher): void {
    throw new Error("not written yet: WatchManager.removeWatcher");
  }

  /**
   * Stage 4. Calls each watcher of `path` once, and returns them all. Watchers in `suppress` are
   * not called, because they have already been notified.
   */
  triggerWatch(
    path: string,
    type: ZooKeeperEventType,
    suppress?: ReadonlySet<ZooKeeperWatcher>,
  ): ReadonlySet<ZooKeeperWatcher> {
    throw new Error("not written yet: WatchManager.triggerWatch");
  }

  /** Stage 5. Whether the watch exists. If `mode` is omitted, any mode counts. */
  containsWatcher(path: string, watcher: ZooKeeperWatcher, mode?: WatcherMode): boolean {
    throw new Error("not written yet: WatchManager.containsWatcher");
  }

  /**
   * Stage 5. Removes a watch, in all modes if `mode` is omitted. Returns whether anything was
   * removed.
   */
  removeWatch(path: string, watcher: ZooKeeperWatcher, mode?: WatcherMode): boolean {
    throw new Error("not written yet: WatchManager.removeWatch");
  }
}
