import type { KeeperState, ZooKeeper } from "@reconcile/api";
import { codeOf } from "./keeper_exception";
import { childOf, nameOf } from "./path_utils";
import { bySequence } from "./write_lock";

/** Stage 7. Chooses one of several clients as the leader. */
export class LeaderElectionSupport {
  readonly #zk: ZooKeeper;
  readonly #root: string;
  readonly #hostName: string;
  readonly #listener: (isLeader: boolean) => void;

  /**
   * @param root the znode under which each candidate creates its offer
   * @param hostName the name that other clients see when this one is the leader
   * @param listener call it with true when this client becomes the leader, and with false when it
   * stops being the leader
   */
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
  }

  /** Joins the election. Does not wait until this client leads. */
  async start(): Promise<void> {
    throw new Error("not written yet: LeaderElectionSupport.start");
  }

  /** Leaves the election. */
  async stop(): Promise<void> {
    throw new Error("not written yet: LeaderElectionSupport.stop");
  }

  /** The host name of the leader; undefined if there is no candidate. */
  async getLeaderHostName(): Promise<string | undefined> {
    throw new Error("not written yet: LeaderElectionSupport.getLeaderHostName");
  }
}
