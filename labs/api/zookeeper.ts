// ZooKeeper's client and what it talks about (org.apache.zookeeper: ZooKeeper, CreateMode, WatchedEvent, data.Stat), written in TypeScript.

/**
 * Whether a znode is deleted when its session ends, and whether ZooKeeper appends a sequence number
 * to its name.
 */
export type CreateMode =
  "PERSISTENT" | "PERSISTENT_SEQUENTIAL" | "EPHEMERAL" | "EPHEMERAL_SEQUENTIAL";

/** A znode's metadata. A zxid identifies a change, and increases with each change to the tree. */
export interface Stat {
  /** The zxid of the change that created the znode. */
  readonly czxid: number;
  /** The zxid of the last change of its data. */
  readonly mzxid: number;
  /** The zxid of the last change of its list of children. */
  readonly pzxid: number;
  /** How often its data was changed since it was created: 0 at first. */
  readonly version: number;
  /** How often its list of children was changed: each creation and each deletion counts. */
  readonly cversion: number;
  /** The session that an ephemeral znode belongs to; 0 for a persistent one. */
  readonly ephemeralOwner: number;
  readonly numChildren: number;
}

export type ZooKeeperEventType =
  | "NodeCreated"
  | "NodeDeleted"
  | "NodeDataChanged"
  | "NodeChildrenChanged"
  /** Nothing happened to the znode: the session has ended, and with it the watch. */
  | "None";

/** A watch notification. It has the event type and the path, but not the znode's data. */
export interface WatchedEvent {
  readonly type: ZooKeeperEventType;
  readonly path: string;
}

/** The callback for a watch's events. */
export type ZooKeeperWatcher = (event: WatchedEvent) => void;

/** How long a watch stays: until its first event, or until it is removed. A recursive one also covers everything below its path. */
export type WatcherMode = "STANDARD" | "PERSISTENT" | "PERSISTENT_RECURSIVE";

export type KeeperErrorCode =
  | "NoNode"
  | "NodeExists"
  | "BadVersion"
  | "NotEmpty"
  | "NoChildrenForEphemerals"
  | "BadArguments"
  /**
   * The connection broke before the response arrived. The change may or may not have been applied.
   */
  | "ConnectionLoss"
  /** The session has ended. All its ephemeral znodes are gone, and this client can do nothing more. */
  | "SessionExpired";

/**
 * The client's view of its session. After `Disconnected`, the session may still be alive, and the
 * client reconnects automatically.
 */
export type KeeperState = "SyncConnected" | "Disconnected" | "Expired";

/**
 * A client with a session. It keeps the session alive, and reconnects when the connection breaks.
 * It retries calls that are safe to repeat (`exists`, `getData`, `getChildren`, `delete`) for as
 * long as necessary. Errors are KeeperExceptions; check their `code`.
 */
export interface ZooKeeper {
  readonly sessionId: number;
  readonly state: KeeperState;
  /**
   * Returns the created path, which ends with a number if the mode is sequential. Fails with
   * `ConnectionLoss` if it is unknown whether the znode was created.
   */
  create(path: string, data: string, mode: CreateMode): Promise<string>;
  /** Without a version, or with -1, it deletes any version. */
  delete(path: string, version?: number): Promise<void>;
  /** Undefined if there is no such znode. The watcher is told when the znode is created, changed or deleted. */
  exists(path: string, watcher?: ZooKeeperWatcher): Promise<Stat | undefined>;
  /** The watcher is told when the znode is changed or deleted. */
  getData(
    path: string,
    watcher?: ZooKeeperWatcher,
  ): Promise<{ readonly data: string; readonly stat: Stat }>;
  /** Fails with `ConnectionLoss` if it is unknown whether the data was changed. */
  setData(path: string, data: string, version?: number): Promise<Stat>;
  /** The names of the children, in no particular order. The watcher is told when one is created or deleted, and when the znode itself is deleted. */
  getChildren(path: string, watcher?: ZooKeeperWatcher): Promise<string[]>;
  /** Calls `listener` whenever `state` has changed. */
  onStateChange(listener: (state: KeeperState) => void): void;
}
