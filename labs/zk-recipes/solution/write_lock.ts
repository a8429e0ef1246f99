import type { ZooKeeper } from "@reconcile/api";
import { KeeperException, codeOf } from "./keeper_exception";
import { childOf, nameOf } from "./path_utils";

/** Compares names by the sequence number that ZooKeeper has appended to them. */
export function bySequence(a: string, b: string): number {
  return Number(a.slice(-10)) - Number(b.slice(-10));
}

/** A lock for clients on different machines, after the recipe in ZooKeeper's documentation ("Locks"). */
export class WriteLock {
  /** The path of this client's own znode, while it holds the lock or waits for it. */
  node: string | undefined;
  readonly #zk: ZooKeeper;
  readonly #dir: string;
  readonly #guid: string;

  constructor(zk: ZooKeeper, dir: string, guid: string) {
    this.#zk = zk;
    this.#dir = dir;
    this.#guid = guid;
  }

  async lock(): Promise<void> {
    this.node = await this.#createNode();
    for (;;) {
      const before = await this.#nextLower(nameOf(this.node));
      if (before === undefined) return;
      await this.#untilGone(childOf(this.#dir, before));
    }
  }

  async unlock(): Promise<void> {
    const { node } = this;
    this.node = undefined;
    if (node !== undefined) await this.#zk.delete(node);
  }

  async fencingToken(): Promise<number> {
    const stat = this.node === undefined ? undefined : await this.#zk.exists(this.node);
    if (stat === undefined) throw new KeeperException("NoNode", this.node);
    return stat.czxid;
  }

  /**
   * Creates this client's znode. After a ConnectionLoss, the znode may exist even though no
   * response arrived, so this looks for its guid before it retries.
   */
  async #createNode(): Promise<string> {
    for (;;) {
      try {
        const path = `${this.#dir}/${this.#guid}-lock-`;
        return await this.#zk.create(path, "", "EPHEMERAL_SEQUENTIAL");
      } catch (error) {
        if (codeOf(error) !== "ConnectionLoss") throw error;
        const names = await this.#zk.getChildren(this.#dir);
        const mine = names.find((name) => name.startsWith(`${this.#guid}-`));
        if (mine !== undefined) return childOf(this.#dir, mine);
      }
    }
  }

  /**
   * Returns the name of the znode just before `mine` in the queue, or undefined if `mine` is first.
   */
  async #nextLower(mine: string): Promise<string | undefined> {
    const names = await this.#zk.getChildren(this.#dir);
    return names
      .filter((name) => bySequence(name, mine) < 0)
      .sort(bySequence)
      .at(-1);
  }

  async #untilGone(path: string): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#zk
        .exists(path, () => resolve())
        .then((stat) => {
          if (stat === undefined) resolve();
        }, reject);
    });
  }
}
