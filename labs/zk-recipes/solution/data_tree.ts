import type { CreateMode, Stat, WatcherMode, ZooKeeperWatcher } from "@reconcile/api";
import { KeeperException } from "./keeper_exception";
import { nameOf, parentOf, validatePath } from "./path_utils";
import { WatchManager } from "./watch_manager";

/** A znode. */
interface DataNode {
  data: string;
  readonly czxid: number;
  mzxid: number;
  pzxid: number;
  version: number;
  /** The number of children that were ever created. It is also the next sequence number. */
  created: number;
  readonly ephemeralOwner: number;
  readonly children: Set<string>;
}

/**
 * The tree of znodes. It follows server/DataTree.java, and its checks follow
 * PrepRequestProcessor.java.
 */
export class DataTree {
  readonly dataWatches = new WatchManager();
  readonly childWatches = new WatchManager();
  /** By path. */
  readonly nodes = new Map([["/", newNode("", 0, 0)]]);
  #lastZxid = 0;

  create(path: string, data: string, mode: CreateMode = "PERSISTENT", session = 0): string {
    const isSequential = mode.endsWith("SEQUENTIAL");
    validatePath(path, isSequential);
    const parentPath = parentOf(path);
    const parent = this.#find(parentPath);
    const whole = isSequential ? path + String(parent.created).padStart(10, "0") : path;
    if (this.nodes.has(whole)) throw new KeeperException("NodeExists", whole);
    if (parent.ephemeralOwner !== 0) throw new KeeperException("NoChildrenForEphemerals", whole);

    const zxid = ++this.#lastZxid;
    this.nodes.set(whole, newNode(data, zxid, mode.startsWith("EPHEMERAL") ? session : 0));
    parent.children.add(nameOf(whole));
    parent.created += 1;
    parent.pzxid = zxid;
    this.dataWatches.triggerWatch(whole, "NodeCreated");
    this.childWatches.triggerWatch(parentPath, "NodeChildrenChanged");
    return whole;
  }

  delete(path: string, version = -1): void {
    if (path === "/") throw new KeeperException("BadArguments", path);
    const node = this.#find(path);
    checkVersion(node, version, path);
    if (node.children.size > 0) throw new KeeperException("NotEmpty", path);
    this.#remove(path, ++this.#lastZxid);
  }

  setData(path: string, data: string, version = -1): Stat {
    const node = this.#find(path);
    checkVersion(node, version, path);
    node.data = data;
    node.version += 1;
    node.mzxid = ++this.#lastZxid;
    this.dataWatches.triggerWatch(path, "NodeDataChanged");
    return statOf(node);
  }

  exists(path: string, watcher?: ZooKeeperWatcher): Stat | undefined {
    if (watcher !== undefined) this.dataWatches.addWatch(path, watcher);
    const node = this.nodes.get(path);
    return node && statOf(node);
  }

  getData(path: string, watcher?: ZooKeeperWatcher): { data: string; stat: Stat } {
    const node = this.#find(path);
    if (watcher !== undefined) this.dataWatches.addWatch(path, watcher);
    return { data: node.data, stat: statOf(node) };
  }

  getChildren(path: string, watcher?: ZooKeeperWatcher): string[] {
    const node = this.#find(path);
    if (watcher !== undefined) this.childWatches.addWatch(path, watcher);
    return [...node.children];
  }

  /**
   * Deletes the ephemeral znodes of a session that has ended. All of the deletions share one zxid.
   */
  killSession(session: number): void {
    const zxid = ++this.#lastZxid;
    for (const [path, { ephemeralOwner }] of [...this.nodes])
      if (ephemeralOwner === session && session !== 0) this.#remove(path, zxid);
  }

  /**
   * Sets a persistent watch. A recursive watch already gets an event for each znode below the path,
   * so it needs no child watch.
   */
  addWatch(path: string, watcher: ZooKeeperWatcher, mode: WatcherMode): void {
    this.dataWatches.addWatch(path, watcher, mode);
    if (mode !== "PERSISTENT_RECURSIVE") this.childWatches.addWatch(path, watcher, mode);
  }

  #find(path: string): DataNode {
    const node = this.nodes.get(path);
    if (node === undefined) throw new KeeperException("NoNode", path);
    return node;
  }

  #remove(path: string, zxid: number): void {
    const parentPath = parentOf(path);
    const parent = this.#find(parentPath);
    this.nodes.delete(path);
    parent.children.delete(nameOf(path));
    parent.pzxid = zxid;
    const told = this.dataWatches.triggerWatch(path, "NodeDeleted");
    this.childWatches.triggerWatch(path, "NodeDeleted", told);
    this.childWatches.triggerWatch(parentPath, "NodeChildrenChanged");
  }
}

function newNode(data: string, zxid: number, ephemeralOwner: number): DataNode {
  const zxids = { czxid: zxid, mzxid: zxid, pzxid: zxid };
  return { data, ...zxids, version: 0, created: 0, ephemeralOwner, children: new Set() };
}

function checkVersion(node: DataNode, version: number, path: string): void {
  if (version !== -1 && version !== node.version) throw new KeeperException("BadVersion", path);
}

function statOf({ czxid, mzxid, pzxid, version, created, ephemeralOwner, children }: DataNode) {
  const numChildren = children.size;
  // `cversion` counts the creations and deletions of children. The deletions are
  // `created - numChildren`.
  const cversion = 2 * created - numChildren;
  return { czxid, mzxid, pzxid, version, cversion, ephemeralOwner, numChildren };
}
