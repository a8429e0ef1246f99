import type { CreateMode, Stat, WatcherMode, ZooKeeperWatcher } from "@reconcile/api";
import { KeeperException } from "./keeper_exception";
import { nameOf, parentOf, validatePath } from "./path_utils";
import { WatchManager } from "./watch_manager";

/** A znode. Add any fields that you need. */
interface DataNode {
  data: string;
  /**
   * The zxids of the znode's creation, its last data change, and the last change to its list of
   * children.
   */
  readonly czxid: number;
  mzxid: number;
  pzxid: number;
  version: number;
  /** The session that owns this znode; 0 for a persistent znode. */
  readonly ephemeralOwner: number;
  /** The names of its children. */
  readonly children: Set<string>;
}

function newNode(data: string, zxid: number, ephemeralOwner = 0): DataNode {
  const zxids = { czxid: zxid, mzxid: zxid, pzxid: zxid };
  return { data, ...zxids, version: 0, ephemeralOwner, children: new Set() };
}

/** Returns the znode's metadata, as clients see it. `cversion` is added in stage 2. */
function statOf({ czxid, mzxid, pzxid, version, ephemeralOwner, children }: DataNode): Stat {
  const numChildren = children.size;
  return { czxid, mzxid, pzxid, version, cversion: 0, ephemeralOwner, numChildren };
}

/** The tree of znodes. */
export class DataTree {
  /** Watches on znodes, and on their lists of children. For stage 4. */
  readonly dataWatches = new WatchManager();
  readonly childWatches = new WatchManager();
  /** All znodes, keyed by path. */
  readonly nodes = new Map([["/", newNode("", 0)]]);
  /** The zxid of the last change. */
  #lastZxid = 0;

  /**
   * Stage 1: creates a znode and returns its path. Stage 2: add sequential znodes. Stage 3: add
   * ephemeral znodes, which belong to `session`.
   */
  create(path: string, data: string, mode: CreateMode = "PERSISTENT", session = 0): string {
    validatePath(path, mode.endsWith("SEQUENTIAL"));
    throw new Error("not written yet: DataTree.create");
  }

  /** Stage 1. A version of -1 skips the version check. */
  delete(path: string, version = -1): void {
    throw new Error("not written yet: DataTree.delete");
  }

  /** Stage 1. Returns the new `Stat`. */
  setData(path: string, data: string, version = -1): Stat {
    throw new Error("not written yet: DataTree.setData");
  }

  /** Stage 1. Returns undefined if the znode does not exist. Stage 4 adds the watcher. */
  exists(path: string, watcher?: ZooKeeperWatcher): Stat | undefined {
    throw new Error("not written yet: DataTree.exists");
  }

  /** Stage 1. Returns the znode's data and `Stat`. Stage 4 adds the watcher. */
  getData(path: string, watcher?: ZooKeeperWatcher): { data: string; stat: Stat } {
    throw new Error("not written yet: DataTree.getData");
  }

  /** Stage 1. Returns the names of the children, in any order. Stage 4 adds the watcher. */
  getChildren(path: string, watcher?: ZooKeeperWatcher): string[] {
    throw new Error("not written yet: DataTree.getChildren");
  }

  /** Stage 3. Deletes all ephemeral znodes of a session that has ended. */
  killSession(session: number): void {
    throw new Error("not written yet: DataTree.killSession");
  }

  /** Stage 5. Sets a persistent watch. */
  addWatch(path: string, watcher: ZooKeeperWatcher, mode: WatcherMode): void {
    throw new Error("not written yet: DataTree.addWatch");
  }
}
