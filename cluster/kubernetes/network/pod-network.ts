import { parseNetwork, type NetworkConfig } from "@/labs/cni/solution/network_config";
import { MemoryFolder } from "@/labs/world/network/folder";
import type { SimulatedNode } from "@/labs/world/network/node";
import {
  parseCIDR,
  type CNIPlugin,
  type NodeNetwork,
  type PluginRunner,
  type PodNetwork,
  type SharedFolder,
} from "@reconcile/api";
import type { NetworkRuntime } from "@/labs/cni/solution/runtime";
import type { syncNode } from "@/labs/network-policy/solution/agent";
import type { Server } from "@/labs/rolling-update/solution/server";

/** The replaceable parts of a node's network. */
export interface NetworkParts {
  /** Runs the plugins of a network. */
  readonly networkRuntime: (
    plugins: PluginRunner,
    cache: SharedFolder,
  ) => Pick<NetworkRuntime, "add" | "del">;
  /** The CNI plugin that connects pods, with what assigns their addresses; `addresses` is the folder that says which are taken. */
  readonly networkPlugin: (network: NodeNetwork, addresses: SharedFolder) => CNIPlugin;
  /** Responds to the requests that reach a container of the image `report-server`. */
  readonly WebServer: typeof Server;
  /** Compiles the NetworkPolicies into a node's firewall. */
  readonly syncFirewall: typeof syncNode;
}

/** What a runtime does for the network of a sandbox: a namespace, and in it the interface that the node's CNI plugins make (containerd, internal/cri/server/sandbox_run.go). */
export class CNIPodNetwork implements PodNetwork {
  readonly #node: SimulatedNode;
  readonly #config: NetworkConfig;
  readonly #runtime: ReturnType<NetworkParts["networkRuntime"]>;

  constructor(node: SimulatedNode, podCIDR: string, parts: NetworkParts) {
    this.#node = node;
    this.#config = configOf(podCIDR);
    const plugin = parts.networkPlugin(node, new MemoryFolder());
    this.#runtime = parts.networkRuntime(runnerOf({ bridge: plugin }), new MemoryFolder());
  }

  async setUp(podSandboxId: string): Promise<{ ip: string; netns: string }> {
    const attachment = attachmentOf(podSandboxId);
    this.#node.addNamespace(attachment.netns);
    const { ips = [] } = await this.#runtime.add(this.#config, attachment);
    const [address] = ips;
    if (address === undefined) throw new Error("the network plugins have given no address");
    return { ip: parseCIDR(address.address).ip, netns: attachment.netns };
  }

  async tearDown(podSandboxId: string): Promise<void> {
    const attachment = attachmentOf(podSandboxId);
    await this.#runtime.del(this.#config, attachment);
    this.#node.deleteNamespace(attachment.netns);
  }
}

/** What lies in /etc/cni/net.d. */
function configOf(podCIDR: string): NetworkConfig {
  const ipam = { type: "host-local", ranges: [[{ subnet: podCIDR }]] };
  return parseNetwork(
    JSON.stringify({
      name: "pods",
      cniVersion: "1.0.0",
      plugins: [{ type: "bridge", isDefaultGateway: true, ipam }],
    }),
  );
}

function attachmentOf(podSandboxId: string) {
  return { containerID: podSandboxId, ifName: "eth0", netns: `/var/run/netns/${podSandboxId}` };
}

/** The node's folder of plugins, /opt/cni/bin. */
function runnerOf(plugins: Readonly<Record<string, CNIPlugin>>): PluginRunner {
  return {
    has: (type) => Object.hasOwn(plugins, type),
    run: async (command, args, config) => {
      const plugin = plugins[config.type]!;
      if (command === "STATUS") return plugin.status(config);
      if (command === "GC") return plugin.gc(config);
      const { containerID = "", ifName = "", netns } = args;
      const complete = { containerID, ifName, ...(netns !== undefined && { netns }) };
      if (command === "ADD") return plugin.add(complete, config);
      return command === "DEL" ? plugin.del(complete, config) : plugin.check(complete, config);
    },
  };
}
