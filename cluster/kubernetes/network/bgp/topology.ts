/** The BGP sessions that Calico's objects describe, and the routes that travel along them. All nodes are in one autonomous system. */
import type { KubernetesObject, Node } from "@reconcile/api";
import { parseSelector } from "./selector";

export const calicoGroup = "crd.projectcalico.org";

/** A node with this annotation is a route reflector. */
export const clusterIdAnnotation = "projectcalico.org/RouteReflectorClusterID";

export interface BGPConfiguration extends KubernetesObject {
  readonly spec?: { readonly nodeToNodeMeshEnabled?: boolean };
}

export interface BGPPeer extends KubernetesObject {
  readonly spec?: {
    readonly node?: string;
    readonly nodeSelector?: string;
    readonly peerIP?: string;
    readonly peerSelector?: string;
  };
}

export interface BGPObjects {
  readonly nodes: readonly Node[];
  readonly configurations: readonly BGPConfiguration[];
  readonly peers: readonly BGPPeer[];
}

/** The origin of a session, as `calicoctl node status` prints it. */
export type PeerType = "node-to-node mesh" | "global" | "node specific";

/** For each node, its peers. Every session is listed at both of its ends. */
export type Sessions = ReadonlyMap<Node, ReadonlyMap<Node, PeerType>>;

export const clusterIdOf = ({ metadata }: Node): string =>
  metadata?.annotations?.[clusterIdAnnotation] ?? "";

export const internalIpOf = ({ status }: Node): string | undefined =>
  status?.addresses?.find(({ type }) => type === "InternalIP")?.address;

/** An invalid selector matches no node. */
export function nodesMatching(nodes: readonly Node[], text: string): Node[] {
  const selector = parseSelector(text);
  return nodes.filter(({ metadata }) => selector?.matches(metadata?.labels ?? {}));
}

export function sessionsOf({ nodes, configurations, peers }: BGPObjects): Sessions {
  const sessions = new Map(nodes.map((node) => [node, new Map<Node, PeerType>()]));
  function add(from: readonly Node[], to: readonly Node[], type: PeerType): void {
    for (const node of from) {
      for (const peer of to)
        if (peer !== node && !sessions.get(node)!.has(peer)) sessions.get(node)!.set(peer, type);
    }
  }
  const { spec: settings } = configurations.find((one) => one.metadata?.name === "default") ?? {};
  if (settings?.nodeToNodeMeshEnabled !== false) {
    // Calico leaves route reflectors out of the mesh.
    const members = nodes.filter((node) => !clusterIdOf(node));
    add(members, members, "node-to-node mesh");
  }
  for (const { spec: { node, nodeSelector, peerIP, peerSelector } = {} } of peers) {
    const local = nodeSelector
      ? nodesMatching(nodes, nodeSelector)
      : nodes.filter(({ metadata }) => !node || metadata?.name === node);
    const remote = peerSelector
      ? nodesMatching(nodes, peerSelector)
      : nodes.filter((one) => peerIP && internalIpOf(one) === peerIP);
    add(local, remote, node || nodeSelector ? "node specific" : "global");
    add(remote, local, "node specific");
  }
  return sessions;
}

/**
 * The nodes that learn the route to a node's pods. Only a reflector passes on what a peer has told it (RFC 4456): a client's
 * routes to all peers, and other routes to its clients. Its clients are the peers that don't share its cluster ID.
 */
export function learnersOf(
  origin: Node,
  sessions: Sessions,
  isUp: (node: Node) => boolean,
): Node[] {
  const learners = new Set([origin]);
  const peersOf = (node: Node) => [...sessions.get(node)!.keys()].filter(isUp);
  const sent = new Set<string>();
  const first = isUp(origin) ? peersOf(origin) : [];
  const updates = first.map((to) => ({ from: origin, to, clusterList: [] as string[] }));
  for (const { from, to, clusterList } of updates) {
    const id = clusterIdOf(to);
    if (to === origin || clusterList.includes(id)) continue;
    learners.add(to);
    const isClient = (peer: Node) => clusterIdOf(peer) !== id;
    const key = `${to.metadata?.name} ${isClient(from)}`;
    if (!id || sent.has(key)) continue;
    sent.add(key);
    for (const next of peersOf(to)) {
      if (next !== from && (isClient(from) || isClient(next)))
        updates.push({ from: to, to: next, clusterList: [...clusterList, id] });
    }
  }
  return [...learners].slice(1);
}
