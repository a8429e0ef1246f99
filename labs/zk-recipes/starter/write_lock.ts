import type { ZooKeeper } from "@reconcile/api";
import { KeeperException, codeOf } from "./keeper_exception";
import { childOf, nameOf } from "./path_utils";

/** Compares names by the ten digits at their end: `names.sort(bySequence)`. Given. */
export function bySequence(a: string, b: string): number {
  return Number(a.slice(-10)) - Number(b.slice(-10));
}

/** Stage 6. A lock for clients on different machines. */
export class WriteLock {
  /** The path of your own znode, while you hold the lock or wait for it. */
  node: string | undefined;
  readonly #zk: ZooKeeper;
  readonly #dir: string;
  readonly #guid: string;

  /**
   * @param dir the znode under which all clients queue
   * @param guid a string unique to this lock instance, to use in your znode's name
   */
  constructor(zk: ZooKeeper, dir: string, guid: string) {
    this.#zk = zk;
    this.#dir = dir;
    this.#guid = guid;
  }

  /** Resolves once this client holds the lock. */
  async lock(): Promise<void> {
    throw new Error("not written yet: WriteLock.lock");
  }

  /** Releases the lock. */
  async unlock(): Promise<void> {
    throw new Error("not written yet: WriteLock.unlock");
  }

  /**
   * Stage 8. Returns a number that is higher for each new holder. Fails with `NoNode` if this
   * client's znode is gone, because it has then lost the lock.
   */
  async fencingToken(): Promise<number> {
    throw new Error("not written yet: WriteLock.fencingToken");
  }
}
