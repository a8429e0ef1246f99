import {
  CNIError,
  isIPv6,
  parseCIDR,
  type CNIAddress,
  type CNIArgs,
  type CNIInterface,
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
    const { ifName, netns } = args;
    if (netns === undefined) throw new CNIError(4, "CNI_NETNS is missing");
    const bridge = bridgeOf(config);
    throw new Error("not written yet: Bridge.add");
  }

  /** Stage 4. Deletes the container's interface and releases its addresses. */
  async del(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    throw new Error("not written yet: Bridge.del");
  }

  /** Given. Fails if any interface, address or route that ADD created is missing. */
  async check(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    await this.#ipam.check(args, config);
    const { interfaces = [], ips = [], routes = [] } = config.prevResult ?? missing("prevResult");
    for (const { name, sandbox } of interfaces)
      if (this.#find(name, sandbox) === undefined) missing(`the interface ${name}`);
    const [, port] = interfaces;
    if (port !== undefined && this.#find(port.name)?.master !== bridgeOf(config))
      missing(`the connection of ${port.name} to the bridge`);
    const { addresses = [] } = this.#find(args.ifName, args.netns) ?? {};
    for (const { address } of ips)
      if (!addresses.includes(address)) missing(`the address ${address}`);
    const present = this.#network.routes(args.netns);
    for (const { dst, gw } of routes)
      if (!present.some((route) => route.dst === dst && (gw ?? route.gw) === route.gw))
        missing(`the route to ${dst}`);
  }

  /** Given. Fails if the plugin cannot connect another container. */
  async status(config: CNIPluginConfig): Promise<void> {
    await this.#ipam.status(config);
  }

  /**
   * Given. A deleted container's interfaces disappear with its namespace, so only its addresses need
   * cleaning up.
   */
  async gc(config: CNIPluginConfig): Promise<void> {
    await this.#ipam.gc(config);
  }

  /**
   * Given. Finds an interface in a network namespace, or on the node itself if `netns` is omitted.
   */
  #find(name: string, netns?: string): NetworkLink | undefined {
    return this.#network.links(netns).find((link) => link.name === name);
  }

  /**
   * Given. Returns the result of ADD, once the container is connected. `port` is the node's end of
   * the veth pair, and `ips` are the address plugin's entries.
   */
  #buildResult(
    { ifName, netns }: CNIArgs,
    config: CNIPluginConfig,
    port: string,
    ips: readonly CNIAddress[],
  ): CNIResult {
    return {
      cniVersion: config.cniVersion,
      interfaces: [this.#shown(bridgeOf(config)), this.#shown(port), this.#shown(ifName, netns)],
      ips: ips.map((ip) => ({ ...ip, interface: 2 })),
      routes: ips.map(({ gateway = "" }) => ({ dst: everywhere(gateway), gw: gateway })),
    };
  }

  #shown(name: string, sandbox?: string): CNIInterface {
    const { mac } = this.#find(name, sandbox) ?? missing(`the interface ${name}`);
    return { name, mac, ...(sandbox === undefined ? {} : { sandbox }) };
  }
}

function bridgeOf({ bridge = "cni0" }: CNIPluginConfig): string {
  return bridge;
}

/** Given. Returns the default route's destination for this address's IP family. */
function everywhere(ip: string): string {
  return isIPv6(ip) ? "::/0" : "0.0.0.0/0";
}

function missing(what: string): never {
  throw new CNIError(100, `${what} is missing`);
}
