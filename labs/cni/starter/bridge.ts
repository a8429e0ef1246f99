import {
  CNIError,
  isIPv6,
  parseCIDR,
  type CNIArgs,
  type CNIPlugin,
  type CNIPluginConfig,
  type CNIResult,
  type NetworkLink,
  type NodeNetwork,
} from "@reconcile/api";

/**
 * The bridge plugin. It connects a node's containers to each other and to the outside through a
 * Linux bridge.
 */
export class Bridge implements CNIPlugin {
  readonly #network: NodeNetwork;
  readonly #ipam: CNIPlugin;

  /** `ipam` is the plugin that allocates addresses. In this lab it is your HostLocal. */
  constructor(network: NodeNetwork, ipam: CNIPlugin) {
    this.#network = network;
    this.#ipam = ipam;
  }

  /**
   * Stage 3. Connects a container to the network. In stage 4 you make sure that a failed ADD leaves
   * nothing behind.
   */
  async add(args: CNIArgs, config: CNIPluginConfig): Promise<CNIResult> {
    throw new Error("not written yet: Bridge.add");
  }

  /** Stage 4. Deletes the container's interface and releases its addresses. */
  async del(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: Bridge.del");
  }

  /** Stage 4. Releases the addresses of containers that no longer exist. */
  async gc(config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: Bridge.gc");
  }

  /** Stage 5. Fails if any interface, address or route that ADD created is missing. */
  async check(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: Bridge.check");
  }

  /** Stage 5. Fails if the plugin cannot connect another container. */
  async status(config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: Bridge.status");
  }

  /**
   * Given. Finds an interface in a network namespace, or on the node itself if `netns` is omitted.
   */
  #find(name: string, netns?: string): NetworkLink | undefined {
    return this.#network.links(netns).find((link) => link.name === name);
  }
}
