import type { KeeperState, ZooKeeper } from "@reconcile/api";
import { codeOf } from "./keeper_exception";
import { childOf, nameOf } from "./path_utils";
import { bySequence } from "./write_lock";

/** Chooses one of several clients as the leader. Follows zookeeper-recipes-election, LeaderElectionSupport.java. */
export class LeaderElectionSupport {
  readonly #zk: ZooKeeper;
  readonly #root: string;
  readonly #hostName: string;
  readonly #listener: (isLeader: boolean) => void;
  #isLeader = false;
  /** The path of this client's own offer; undefined before `start` and after `stop`. */
  #offer: string | undefined;

  constructor(
    zk: ZooKeeper,
    root: string,
    hostName: string,
    listener: (isLeader: boolean) => void,
  ) {
    this.#zk = zk;
    this.#root = root;
    this.#hostName = hostName;
    this.#listener = listener;
    zk.onStateChange((state) => this.#connectionChanged(state));
  }

  async start(): Promise<void> {
    const path = `${this.#root}/n_`;
    this.#offer = await this.#zk.create(path, this.#hostName, "EPHEMERAL_SEQUENTIAL");
    await this.#determineStatus();
  }

  async stop(): Promise<void> {
    const offer = this.#offer;
    this.#offer = undefined;
    this.#become(false);
    if (offer !== undefined) await this.#zk.delete(offer);
  }

  async getLeaderHostName(): Promise<string | undefined> {
    for (;;) {
      const [first] = await this.#offers();
      if (first === undefined) return undefined;
      try {
        return (await this.#zk.getData(childOf(this.#root, first))).data;
      } catch (error) {
        // NoNode means that the offer was deleted after it was listed, so list again.
        if (codeOf(error) !== "NoNode") throw error;
      }
    }
  }

  /**
   * While disconnected, a client cannot know whether its session has expired, so the leader steps
   * down at once.
   */
  #connectionChanged(state: KeeperState): void {
    if (state === "SyncConnected") this.#check();
    else this.#become(false);
  }

  /** All watches use this same function, so that repeated watches on one znode fire only once. */
  readonly #check = (): void => {
    this.#determineStatus().catch((error: unknown) => {
      if (codeOf(error) !== "SessionExpired") throw error;
    });
  };

  async #determineStatus(): Promise<void> {
    const names = await this.#offers();
    const place = this.#offer === undefined ? -1 : names.indexOf(nameOf(this.#offer));
    const before = names[place - 1];
    if (place === 0) this.#become(this.#zk.state === "SyncConnected");
    if (place <= 0 || before === undefined) return;
    const stat = await this.#zk.exists(childOf(this.#root, before), this.#check);
    if (stat === undefined) await this.#determineStatus();
  }

  async #offers(): Promise<string[]> {
    return (await this.#zk.getChildren(this.#root)).sort(bySequence);
  }

  #become(isLeader: boolean): void {
    if (isLeader === this.#isLeader) return;
    this.#isLeader = isLeader;
    this.#listener(isLeader);
  }
}
