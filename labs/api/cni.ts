// The container network interface (github.com/containernetworking/cni, SPEC.md 1.1.0): what a runtime and its network plugins say to each other, and what
// a plugin on a node has to work with. In a real node a plugin is a program: it is started for one call, reads the configuration from its standard input and
// the arguments from the environment, and writes its result to its standard output.

/** A network interface that ADD has created. */
export interface CNIInterface {
  readonly name: string;
  readonly mac?: string;
  readonly mtu?: number;
  /** The network namespace that it is in. Missing for an interface of the node itself. */
  readonly sandbox?: string;
  readonly socketPath?: string;
  readonly pciID?: string;
}

export interface CNIAddress {
  /** With the subnet: `10.244.1.2/24`. */
  readonly address: string;
  readonly gateway?: string;
  /** The interface that has this address: its index in the result's `interfaces`. */
  readonly interface?: number;
}

export interface CNIRoute {
  /** The destination. `0.0.0.0/0` matches every address. */
  readonly dst: string;
  /** The next hop. */
  readonly gw?: string;
  readonly mtu?: number;
  readonly advmss?: number;
  readonly priority?: number;
  readonly table?: number;
  readonly scope?: number;
}

export interface CNIDNS {
  readonly nameservers?: readonly string[];
  readonly domain?: string;
  readonly search?: readonly string[];
  readonly options?: readonly string[];
}

/** What ADD has created, in the form of versions 1.0.0 and later of the specification. */
export interface CNIResult {
  readonly cniVersion?: string;
  readonly interfaces?: readonly CNIInterface[];
  readonly ips?: readonly CNIAddress[];
  readonly routes?: readonly CNIRoute[];
  readonly dns?: CNIDNS;
}

/** Identifies the container and interface for a call. */
export interface CNIArgs {
  readonly containerID: string;
  /** The interface inside the container, such as `eth0`. */
  readonly ifName: string;
  /** The container's network namespace. When a container is removed, it may be missing here, or no longer exist. */
  readonly netns?: string;
}

/** An attachment, as GC names it. Upstream spells the second field in lower case. */
export interface CNIAttachment {
  readonly containerID: string;
  readonly ifname: string;
}

/** Addresses that can be given to containers. Everything except the subnet has a default. */
export interface AddressRange {
  readonly subnet: string;
  /** The first address that can be given out. By default, the second address of the subnet. */
  readonly rangeStart?: string;
  /** The last address that can be given out. By default, the last address of the subnet; in IPv4, the one before it. */
  readonly rangeEnd?: string;
  /** This address is never given to a container. By default, the second address of the subnet. */
  readonly gateway?: string;
}

/**
 * The configuration that a plugin gets with each call. Its only other state is what it has stored
 * on the node.
 */
export interface CNIPluginConfig {
  /** The plugin's name. */
  readonly type: string;
  /** The network's name. */
  readonly name?: string;
  readonly cniVersion?: string;
  /** The node's bridge. By default, `cni0`. */
  readonly bridge?: string;
  /** How addresses are assigned. A container gets one address from each set of ranges. */
  readonly ipam?: { readonly type: string; readonly ranges?: readonly (readonly AddressRange[])[] };
  /** For ADD, the result of the previous plugin. For CHECK and DEL, the final result of ADD. */
  readonly prevResult?: CNIResult;
  /** For GC, the attachments that are still in use. */
  readonly "cni.dev/valid-attachments"?: readonly CNIAttachment[];
  readonly [field: string]: unknown;
}

/** The operations in the CNI specification. They may throw a CNIError or any other error. */
export interface CNIPlugin {
  /** Connects a container to the network. */
  add(args: CNIArgs, config: CNIPluginConfig): Promise<CNIResult>;
  /** Undoes ADD. No error if there is nothing to undo. */
  del(args: CNIArgs, config: CNIPluginConfig): Promise<void>;
  /** Fails if something that ADD has created is missing. */
  check(args: CNIArgs, config: CNIPluginConfig): Promise<void>;
  /** Fails if ADD would not work at the moment. */
  status(config: CNIPluginConfig): Promise<void>;
  /** Frees everything that does not belong to a valid attachment. */
  gc(config: CNIPluginConfig): Promise<void>;
}

/**
 * A directory on the node's disk. All runs of a plugin see the same files, which persist when a
 * plugin exits or is killed. Other runs can proceed while one awaits a call.
 */
export interface SharedFolder {
  /** The names of all files, in order. */
  list(): Promise<string[]>;
  /** Undefined if there is no such file. */
  read(name: string): Promise<string | undefined>;
  /**
   * Creates a new file atomically. Returns false and changes nothing if the file exists, so only
   * one of two concurrent attempts succeeds.
   */
  create(name: string, text: string): Promise<boolean>;
  /** Creates the file, or replaces its content. */
  write(name: string, text: string): Promise<void>;
  /** No error if there is no such file. */
  remove(name: string): Promise<void>;
}

/** An interface as `ip link` and `ip address` show it. */
export interface NetworkLink {
  readonly name: string;
  /** `veth` is one end of a virtual cable, `device` is the node's network card. */
  readonly kind: "bridge" | "veth" | "device";
  readonly mac: string;
  /** The bridge that it is plugged into. */
  readonly master?: string;
  /** With their subnets: `10.244.1.2/24`. */
  readonly addresses: readonly string[];
}

/** A line of `ip route`. */
export interface NetworkRoute {
  /** `0.0.0.0/0` or `::/0` is the default route. */
  readonly dst: string;
  /** The next hop. Missing if the destination is directly reachable. */
  readonly gw?: string;
  /** The interface through which packets leave. */
  readonly dev: string;
}

/**
 * The network of a node and its network namespaces, as the `ip` command sees it. Without `netns`, a
 * call applies to the node itself. Changes take effect immediately. An invalid change throws an
 * error, such as "File exists".
 */
export interface NodeNetwork {
  /** Empty if there is no such namespace. */
  links(netns?: string): NetworkLink[];
  /** Empty if there is no such namespace. */
  routes(netns?: string): NetworkRoute[];
  /** `ip link add <name> type bridge`. */
  addBridge(name: string): void;
  /**
   * Creates a veth pair between the node and a namespace. Returns the name of the node's end. The
   * other end gets the name that you choose.
   */
  addVeth(ifName: string, netns: string): string;
  /** `ip link set <name> master <bridge>`: plugs an interface of the node into a bridge. */
  setMaster(name: string, bridge: string): void;
  /** `ip link delete <name>`. Deleting one end of a veth pair also deletes the other. */
  deleteLink(name: string, netns?: string): void;
  /**
   * `ip address add <address> dev <name>`. This also adds a direct route to the address's subnet.
   */
  addAddress(name: string, address: string, netns?: string): void;
  /** `ip route add <dst> via <gw>`. The next hop must be directly reachable. */
  addRoute(dst: string, gw: string, netns?: string): void;
  /** `ip route delete <dst>`. */
  deleteRoute(dst: string, netns?: string): void;
}

/** The programs in the node's plugin directory, usually /opt/cni/bin. */
export interface PluginRunner {
  /** Whether there is a plugin of that name. */
  has(type: string): boolean;
  /**
   * Runs the plugin named by `config.type` for one call. Resolves to its output: a result for ADD,
   * and nothing otherwise. `args` is empty for STATUS and GC.
   */
  run(
    command: "ADD" | "DEL" | "CHECK" | "STATUS" | "GC",
    args: Partial<CNIArgs>,
    config: CNIPluginConfig,
  ): Promise<unknown>;
}
