/** The reasons why BGP has not given a node the route to another node's pods. */
import type { Node } from "@reconcile/api";
import { parseSelector } from "@/cluster/kubernetes/network/bgp/selector";
import {
  calicoGroup,
  clusterIdAnnotation,
  clusterIdOf,
  nodesMatching,
  sessionsOf,
  type BGPConfiguration,
  type BGPPeer,
} from "@/cluster/kubernetes/network/bgp/topology";
import type { ObjectSnapshot } from "../archive";
import { segment } from "../fields";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say } from "../words";
import { diagnoseNode } from "./nodes";

/** The writes that have taken a label or an annotation away from nodes. */
function traceRemovals(
  builder: ExplanationBuilder,
  nodes: readonly ObjectSnapshot<Node>[],
  map: string,
  key: string,
): Causes {
  const path = [".metadata", `.${map}`, segment(key)];
  return nodes.slice(0, 10).map((node) => {
    const wasChanged = Boolean(builder.setter(node.version, path)?.follows);
    return (
      wasChanged && builder.value(node.version, path) === undefined && builder.field(node, path)
    );
  });
}

/** The selectors that match no node, or that leave out one of the nodes without a session. */
function diagnoseSelector(
  builder: ExplanationBuilder,
  peer: ObjectSnapshot<BGPPeer>,
  nodes: readonly ObjectSnapshot<Node>[],
  isolated: readonly ObjectSnapshot<Node>[],
): Causes {
  const nodeObjects = nodes.map(({ object }) => object);
  const label = builder.label(peer.tracked);
  return (["nodeSelector", "peerSelector"] as const).map((field) => {
    const text = peer.object.spec?.[field];
    if (!text) return undefined;
    const isEmpty = nodesMatching(nodeObjects, text).length === 0;
    const removedLabels = (parseSelector(text)?.keys ?? []).flatMap((key) =>
      traceRemovals(builder, isEmpty ? nodes : isolated, "labels", key),
    );
    if (!isEmpty && !removedLabels.some(Boolean)) return undefined;
    const finding = isEmpty
      ? say(
          `The ${field} of ${label} matches no node: ${text}`,
          `${label} 的 ${field} 没有匹配到任何节点：${text}`,
        )
      : say(
          `The ${field} of ${label} reads a label that was removed: ${text}`,
          `${label} 的 ${field} 用到了一个已被移除的标签：${text}`,
        );
    const because = [builder.field(peer, `.spec.${field}`), ...removedLabels];
    return builder.finding(finding, { tracked: peer.tracked, because, topic: "routes" });
  });
}

export function missingRoute(builder: ExplanationBuilder, from: string, to: string): PendingStep {
  const nodes = builder.list<Node>("nodes");
  const peers = builder.list<BGPPeer>(`${calicoGroup}/bgppeers`);
  const configurations = builder.list<BGPConfiguration>(`${calicoGroup}/bgpconfigurations`);
  const objectsOf = <T>(items: readonly ObjectSnapshot<T>[]) => items.map(({ object }) => object);
  const sessions = sessionsOf({
    nodes: objectsOf(nodes),
    peers: objectsOf(peers),
    configurations: objectsOf(configurations),
  });
  const endNodes = nodes.filter(({ tracked }) => tracked.name === from || tracked.name === to);
  const isolated = endNodes.filter(({ object }) => sessions.get(object)!.size === 0);
  const neighbors = nodes.filter((node) =>
    endNodes.some(({ object }) => sessions.get(object)!.has(node.object)),
  );
  const noReflector = () =>
    builder.finding(
      say(
        `No peer of ${from} or ${to} passes routes on, because none has the annotation ${clusterIdAnnotation}.`,
        `${from} 和 ${to} 的对等节点都没有注解 ${clusterIdAnnotation}，所以都不会转告路由。`,
      ),
      {
        because: traceRemovals(builder, neighbors, "annotations", clusterIdAnnotation),
        topic: "routes",
      },
    );
  const causes = [
    ...peers.flatMap((peer) => diagnoseSelector(builder, peer, nodes, isolated)),
    isolated.length === 0 && !neighbors.some(({ object }) => clusterIdOf(object)) && noReflector(),
    ...neighbors.map(({ tracked }) => diagnoseNode(builder, tracked.name)),
  ];
  const settings = () => [
    ...configurations.map((one) => builder.field(one, ".spec.nodeToNodeMeshEnabled")),
    ...peers.map((one) => builder.field(one, ".spec")),
  ];
  const text = say(
    `${from} has no route to the pods on ${to}, because no BGP peer has announced one to it.`,
    `${from} 没有通往 ${to} 上 Pod 的路由，因为没有任何 BGP 对等节点向它通告过。`,
  );
  const because = causes.some(Boolean) ? causes : settings();
  return builder.finding(text, { because, topic: "routes" });
}
