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
 * Connects a node's containers through a bridge (plugins, main/bridge/bridge.go with
 * `isDefaultGateway: true`). VLANs, masquerading and similar features are omitted. Unlike in the
 * real plugin, a failed ADD leaves nothing behind, so it can be retried immediately.
 */
export class Bridge implements CNIPlugin {
  readonly #network: NodeNetwork;
  readonly #ipam: CNIPlugin;

  constructor(network: NodeNetwork, ipam: CNIPlugin) {
    this.#network = network;
    this.#ipam = ipam;
  }

  async add(args: CNIArgs, config: CNIPluginConfig): Promise<CNIResult> {
    const { ifName, netns } = args;
    if (netns === undefined) throw new CNIError(4, "CNI_NETNS is missing");
    const bridge = bridgeOf(config);
    if (this.#find(bridge) === undefined) this.#network.addBridge(bridge);
    // This throws if the interface already exists. It then belongs to an earlier ADD, and must not
    // be cleaned up.
    const port = this.#network.addVeth(ifName, netns);
    try {
      this.#network.setMaster(port, bridge);
      const { ips = [] } = await this.#ipam.add(args, config);
      for (const ip of ips) this.#connect(bridge, ifName, netns, ip);
      return this.#buildResult(args, config, port, ips);
    } catch (error) {
      // Stage 4: the runtime may try again, so a failed ADD undoes its work.
      await this.del(args, config);
      throw error;
    }
  }

  /** Gives the container its address, and a default route through the bridge. */
  #connect(bridge: string, ifName: string, netns: string, { address, gateway }: CNIAddress): void {
    if (gateway === undefined) throw new CNIError(100, `no gateway for ${address}`);
    this.#network.addAddress(ifName, address, netns);
    this.#ensureAddress(bridge, `${gateway}/${parseCIDR(address).prefixLength}`);
    this.#network.addRoute(everywhere(gateway), gateway, netns);
  }

  #ensureAddress(bridge: string, address: string): void {
    const present = this.#find(bridge)?.addresses ?? [];
    if (present.includes(address)) return;
    // Stage 4: a second subnet on the bridge would disconnect some containers.
    if (present.some((other) => isIPv6(other) === isIPv6(address)))
      throw new CNIError(100, `"${bridge}" already has an IP address different from ${address}`);
    this.#network.addAddress(bridge, address);
  }

  /**
   * Deletes the interface before releasing its address, so that two containers never share the
   * address.
   */
  async del(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
    const { ifName, netns } = args;
    // Without a namespace `ifName` would be an interface of the node, such as its network card.
    if (netns !== undefined && this.#find(ifName, netns) !== undefined)
      this.#network.deleteLink(ifName, netns);
    await this.#ipam.del(args, config);
  }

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

  async status(config: CNIPluginConfig): Promise<void> {
    await this.#ipam.status(config);
  }

  /**
   * A deleted container's interfaces disappear with its namespace, so only its addresses need
   * cleaning up.
   */
  async gc(config: CNIPluginConfig): Promise<void> {
    await this.#ipam.gc(config);
  }

  #find(name: string, netns?: string): NetworkLink | undefined {
    return this.#network.links(netns).find((link) => link.name === name);
  }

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

/** Returns the default route's destination for this address's IP family. */
function everywhere(ip: string): string {
  return isIPv6(ip) ? "::/0" : "0.0.0.0/0";
}

function missing(what: string): never {
  throw new CNIError(100, `${what} is missing`);
}
