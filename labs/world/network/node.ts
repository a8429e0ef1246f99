import type { Json, NetworkLink, NetworkRoute, NodeNetwork } from "@reconcile/api";
import { parseCIDR, subnetContains } from "@reconcile/api";
import { Namespace, type Link } from "./namespace";

/** The network card that leads to the other nodes. */
export const uplink = "eth0";

/** A node's network to play with: interfaces, bridges, routes and namespaces, as far as a network plugin meets them. */
export class SimulatedNode implements NodeNetwork {
  readonly name: string;
  /** The node's own network stack. */
  readonly host = new Namespace();
  readonly #containers = new Map<string, Namespace>();
  readonly #number: number;
  readonly #changed: (command: string) => void;
  #made = 0;

  /**
   * @param addresses of the node's network card, with their subnets; all nodes are on one cable
   * @param changed is told of each change, as a call of `ip`
   */
  constructor(
    name: string,
    number: number,
    addresses: readonly string[],
    changed: (command: string) => void = () => {},
  ) {
    this.name = name;
    this.#number = number;
    this.#changed = () => {};
    this.host.links.set(uplink, this.#link(uplink, "device"));
    for (const address of addresses) this.addAddress(uplink, address);
    this.#changed = changed;
  }

  /** What a runtime does before ADD, and after DEL. With the namespace its ends of cables go, and with them the others. */
  addNamespace(netns: string): void {
    const command = `netns add ${nameOf(netns)}`;
    if (this.#containers.has(netns)) fail(command, "File exists");
    this.#containers.set(netns, new Namespace());
    this.#changed(command);
  }

  deleteNamespace(netns: string): void {
    const container = this.#containers.get(netns);
    for (const { name, peer } of container?.links.values() ?? []) {
      peer?.namespace.unplug(peer.name);
      container?.unplug(name);
    }
    this.#containers.delete(netns);
    this.#changed(`netns delete ${nameOf(netns)}`);
  }

  get containers(): ReadonlyMap<string, Namespace> {
    return this.#containers;
  }

  links(netns?: string): NetworkLink[] {
    const links = [...(this.#find(netns)?.links.values() ?? [])];
    return links.map(({ name, kind, mac, master, addresses }) => ({
      name,
      kind,
      mac,
      addresses: [...addresses],
      ...(master === undefined ? {} : { master }),
    }));
  }

  routes(netns?: string): NetworkRoute[] {
    return (this.#find(netns)?.routes ?? []).map((route) => ({ ...route }));
  }

  addBridge(name: string): void {
    const command = `link add ${name} type bridge`;
    if (this.host.links.has(name)) fail(command, "File exists");
    this.host.links.set(name, this.#link(name, "bridge"));
    this.#changed(command);
  }

  addVeth(ifName: string, netns: string): string {
    const name = `veth${this.#made}`;
    const command = `link add ${name} type veth peer name ${ifName} netns ${nameOf(netns)}`;
    const container = this.#containers.get(netns) ?? fail(command, "No such namespace");
    if (container.links.has(ifName)) fail(command, "File exists");
    const outside = this.#link(name, "veth");
    const inside = this.#link(ifName, "veth");
    outside.peer = { namespace: container, name: ifName };
    inside.peer = { namespace: this.host, name };
    this.host.links.set(name, outside);
    container.links.set(ifName, inside);
    this.#changed(command);
    return name;
  }

  setMaster(name: string, bridge: string): void {
    const command = `link set ${name} master ${bridge}`;
    const link = this.#device(command, name);
    if (this.#device(command, bridge).kind !== "bridge") fail(command, "Operation not supported");
    link.master = bridge;
    this.#changed(command);
  }

  deleteLink(name: string, netns?: string): void {
    const command = `${within(netns)}link delete ${name}`;
    const { peer } = this.#device(command, name, netns);
    peer?.namespace.unplug(peer.name);
    this.#find(netns)?.unplug(name);
    if (netns === undefined)
      for (const link of this.host.links.values()) if (link.master === name) delete link.master;
    this.#changed(command);
  }

  addAddress(name: string, address: string, netns?: string): void {
    const command = `${within(netns)}address add ${address} dev ${name}`;
    const link = this.#device(command, name, netns);
    const { ip, first, prefixLength } = parseCIDR(address);
    const text = `${ip}/${prefixLength}`;
    if (link.addresses.includes(text)) fail(command, "File exists");
    link.addresses.push(text);
    const dst = `${first}/${prefixLength}`;
    const { routes } = this.#find(netns)!;
    if (!routes.some((route) => route.dst === dst)) routes.push({ dst, dev: name });
    this.#changed(command);
  }

  /** Takes an address away, and leaves the routes: what may happen to a container while it runs. */
  deleteAddress(name: string, address: string, netns?: string): void {
    const command = `${within(netns)}address delete ${address} dev ${name}`;
    const { addresses } = this.#device(command, name, netns);
    const at = addresses.indexOf(address);
    if (at < 0) fail(command, "Cannot assign requested address");
    addresses.splice(at, 1);
    this.#changed(command);
  }

  addRoute(dst: string, gw: string, netns?: string): void {
    const command = `${within(netns)}route add ${dst} via ${gw}`;
    const { routes } = this.#find(netns) ?? fail(command, "No such namespace");
    const { first, prefixLength } = parseCIDR(dst);
    const text = `${first}/${prefixLength}`;
    if (routes.some((route) => route.dst === text)) fail(command, "File exists");
    const direct = routes.find((route) => route.gw === undefined && subnetContains(route.dst, gw));
    const { dev } = direct ?? fail(command, "Nexthop has invalid gateway");
    routes.push({ dst: text, gw, dev });
    this.#changed(command);
  }

  deleteRoute(dst: string, netns?: string): void {
    const command = `${within(netns)}route delete ${dst}`;
    const { routes } = this.#find(netns) ?? { routes: [] };
    const at = routes.findIndex((route) => route.dst === dst);
    if (at < 0) fail(command, "No such process");
    routes.splice(at, 1);
    this.#changed(command);
  }

  /** Everything, for a trace. `peer` is the namespace in which a cable from the node ends. */
  show(): Json {
    const ends = new Map(
      [...this.#containers].flatMap(([netns, { links }]) =>
        [...links.values()].map(({ peer }) => [peer?.name, netns] as const),
      ),
    );
    const stack = (netns?: string) => ({
      links: this.links(netns).map(({ addresses, ...link }) => {
        const peer = netns === undefined ? ends.get(link.name) : undefined;
        return { ...link, addresses: [...addresses], ...(peer === undefined ? {} : { peer }) };
      }),
      routes: this.routes(netns).map((route) => ({ ...route })),
    });
    const containers = [...this.#containers.keys()].map((netns) => ({ netns, ...stack(netns) }));
    return { ...stack(), containers };
  }

  #find(netns: string | undefined): Namespace | undefined {
    return netns === undefined ? this.host : this.#containers.get(netns);
  }

  #device(command: string, name: string, netns?: string): Link {
    return this.#find(netns)?.links.get(name) ?? fail(command, `Cannot find device "${name}"`);
  }

  #link(name: string, kind: Link["kind"]): Link {
    const hex = (value: number) => value.toString(16).padStart(2, "0");
    this.#made++;
    return {
      name,
      kind,
      addresses: [],
      mac: `02:00:00:00:${hex(this.#number)}:${hex(this.#made)}`,
    };
  }
}

/** What the kernel refuses. */
export class NetworkError extends Error {
  constructor(command: string, why: string) {
    super(`ip ${command}: ${why}`);
    this.name = "NetworkError";
  }
}

function fail(command: string, why: string): never {
  throw new NetworkError(command, why);
}

/** `/run/netns/web` is called web. */
function nameOf(netns: string): string {
  return netns.split("/").at(-1) ?? netns;
}

function within(netns: string | undefined): string {
  return netns === undefined ? "" : `-n ${nameOf(netns)} `;
}
