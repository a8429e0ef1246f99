import {
  CNIError,
  type AddressRange,
  type CNIArgs,
  type CNIPlugin,
  type CNIPluginConfig,
  type Json,
  type NodeNetwork,
} from "@reconcile/api";
import type { Calls } from "@/lib/grader/harness/api";
import type { Simulation } from "@/lib/sim";
import { MemoryFolder } from "@/labs/world/network/folder";
import { NetworkError, SimulatedNode } from "@/labs/world/network/node";
import { addressOf, ping } from "@/labs/world/network/packet";
import { frozen } from "@/labs/world/testing/given";
import { guardInstance } from "@/labs/world/testing/guard-instance";
import { Life } from "./life";
import type { Context } from "./student";
import { told, words } from "./words";

interface SceneOptions {
  /** How many nodes; the first is n1, its pods have 10.244.1.0/24. */
  readonly nodes?: number;
  readonly seed?: number;
}

interface NodeParts {
  readonly network: SimulatedNode;
  readonly folder: MemoryFolder;
}

/** Nodes on which plugins run. Each call starts the student's code anew, as the program would be: nothing but the node itself remembers. */
export class Scene {
  readonly sim: Simulation;
  readonly #t: Context;
  readonly #nodes = new Map<string, NodeParts>();

  constructor(t: Context, { nodes = 1, seed = t.seed }: SceneOptions = {}) {
    this.#t = t;
    this.sim = t.sim({ seed });
    for (let i = 1; i <= nodes; i++) this.#addNode(`n${i}`, i);
  }

  #addNode(name: string, number: number): void {
    let show = () => {};
    const network = new SimulatedNode(
      name,
      number,
      [`192.168.0.${number}/24`, `fd00::${number}/64`],
      (command) => {
        this.sim.note(`${name}: ip ${command}`);
        show();
      },
    );
    const folder = new MemoryFolder(this.sim.clock, () => show());
    const observe = () => ({
      ...(network.show() as object),
      files: Object.fromEntries(folder.files),
    });
    const process = this.sim.spawn(name, () => ({ start() {} }), { observe });
    show = () => process.observe();
    this.#nodes.set(name, { network, folder });
  }

  network(node = "n1"): SimulatedNode {
    return this.#nodes.get(node)!.network;
  }

  folder(node = "n1"): MemoryFolder {
    return this.#nodes.get(node)!.folder;
  }

  /** The addresses that are taken on a node. */
  reserved(node = "n1"): string[] {
    return [...this.folder(node).files.keys()].filter((name) => /^[\d.]+$|:/.test(name)).sort();
  }

  /** host-local, started for one call. */
  ipam({ node = "n1", life = new Life() } = {}): CNIPlugin {
    const { HostLocal } = this.#t.afresh().host_local;
    return new HostLocal(this.#lend(this.folder(node), life));
  }

  /** The bridge plugin with host-local behind it, started for one call. */
  bridge({ node = "n1", life = new Life() } = {}): CNIPlugin {
    const { bridge, host_local } = this.#t.afresh();
    const ipam = new host_local.HostLocal(this.#lend(this.folder(node), life));
    return new bridge.Bridge(this.#lend(this.network(node), life), ipam);
  }

  #lend<T extends object>(service: T, life: Life): T {
    return guardInstance(this.#t, life.lends(service));
  }

  /** Writes host-local's files without the student's code. Each owner is written as `container/interface`. */
  reserve(owners: Readonly<Record<string, string>>): void {
    for (const [ip, owner] of Object.entries(owners))
      this.folder().files.set(ip, owner.replace("/", "\r\n"));
  }

  /** The bridge plugin with host-local behind it. `calls` decides which call to the folder, or which change to the network, fails. */
  failingBridge(calls: Calls): CNIPlugin {
    const { bridge, host_local } = this.#t.student;
    const network = new Proxy(this.network(), {
      get:
        (target, name) =>
        (...args: unknown[]) => {
          const method = String(name);
          if (/^(add|set|delete)/.test(method) && calls.next(`network.${method}`))
            throw new NetworkError(method, "No buffer space available");
          return (target[name as keyof NodeNetwork] as (...args: unknown[]) => unknown)(...args);
        },
    });
    return new bridge.Bridge(
      network,
      new host_local.HostLocal(calls.wrap("folder", this.folder())),
    );
  }

  /** Makes a pod's network namespace and connects it with the bridge plugin. Returns the pod's address. */
  async pod(name: string, node = "n1"): Promise<string> {
    this.network(node).addNamespace(argsOf(name).netns);
    await this.call(`ADD ${name}`, () => this.bridge({ node }).add(argsOf(name), configOf(node)));
    return addressOf(this.network(node), argsOf(name).netns) ?? "";
  }

  /** A call that has to succeed. `what` is shown in the trace. */
  async call<T>(what: string, action: () => Promise<T>): Promise<T> {
    const settled = await this.#settle(what, action);
    if (settled.kind === "resolved") return settled.value;
    return this.#t.fail(words.mustSucceed(what, told(settled.error)));
  }

  /** How a call ends: `no error`, or the error's code and message. */
  async outcome(what: string, action: () => Promise<unknown>): Promise<string> {
    const settled = await this.#settle(what, action);
    return settled.kind === "resolved" ? "no error" : told(settled.error);
  }

  /** Whether a call fails, without its words, which are the student's. */
  async fails(what: string, action: () => Promise<unknown>): Promise<"an error" | "no error"> {
    return (await this.outcome(what, action)) === "no error" ? "no error" : "an error";
  }

  async #settle<T>(what: string, action: () => Promise<T>) {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => action())(), { maxEvents: 20_000 });
    if (settled.kind === "resolved") return settled;
    if (settled.kind !== "rejected") return this.#t.fail(words.neverSettles(what));
    if (!isRefusal(settled.error)) throw settled.error;
    return settled;
  }

  /** Sends a packet from a pod and waits for the reply. Returns `reached`, or where it was lost. */
  ping(from: string, to: string, node = "n1"): string {
    const nodes = [...this.#nodes.values()].map(({ network }) => network);
    const result = ping(nodes, { node, netns: argsOf(from).netns }, to);
    const packet = JSON.parse(JSON.stringify({ ...result, from, to })) as Json;
    this.sim.note(`ping ${from} → ${to}: ${result.ok ? "reply" : "lost"}`, packet);
    this.sim.state("packet", packet);
    if (result.ok) return "reached";
    const lost = result.reply ?? result.request;
    const { node: at, netns } = lost.hops.at(-1) ?? { node };
    const place = netns === undefined ? at : `${netns.split("/").at(-1)} on ${at}`;
    return `${result.reply ? "reply " : ""}lost at ${place}: ${lost.lost} ${lost.at}`;
  }
}

/** The arguments of a pod's calls. A pod is named as its container and its namespace. */
export function argsOf(pod: string, ifName = "eth0"): Required<CNIArgs> {
  return frozen({ containerID: pod, ifName, netns: `/run/netns/${pod}` });
}

/** The plugin's configuration on a node; `ranges` instead of the node's own. */
export function configOf(
  node = "n1",
  ranges: readonly (readonly AddressRange[])[] = [[{ subnet: `10.244.${node.slice(1)}.0/24` }]],
): CNIPluginConfig {
  return frozen({
    cniVersion: "1.1.0",
    name: "podnet",
    type: "bridge",
    bridge: "cni0",
    ipam: { type: "host-local", ranges },
  });
}

/** The configuration of n1 with an IPv4 and an IPv6 set of ranges. */
export function dualStack(): CNIPluginConfig {
  return configOf("n1", [[{ subnet: "10.244.1.0/24" }], [{ subnet: "fd00:10:244:1::/64" }]]);
}

/** Errors by which a plugin or the kernel refuses something. Others are mistakes in the code, and shown as such. */
export function isRefusal(error: unknown): error is Error {
  if (!(error instanceof Error)) return false;
  // What is still blank says so, in the language of the student's file.
  const own = error.name === "Error" && !/^(not written yet|尚未实现)/.test(error.message);
  return (
    own ||
    error instanceof CNIError ||
    ["AggregateError", "NetworkError", "Killed"].includes(error.name)
  );
}
