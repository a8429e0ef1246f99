import type { Node, Pod } from "@reconcile/api";
import { frameOf } from "../frame";
import type { NodeState, Snapshot } from "../starter/snapshot";
import type { Context } from "./student";

export const now = 7_200_000;

/** Draws these nodes and pending pods if the test fails. */
export function show(
  t: Context,
  nodes: readonly NodeState[],
  pending: readonly Pod[],
  statusOf: (name: string) => string | undefined = () => "",
) {
  t.sim().state("autoscaler", frameOf(nodes, pending, statusOf));
}

/** Draws the nodes that the student would order next to the pods they are for. */
export function showOrder(t: Context, pods: readonly Pod[], node: Node, count: number) {
  const nodes = Array.from({ length: Math.min(count, 12) }, (_, i) => ({
    name: `new-${i + 1}`,
    node,
    pods: [],
  }));
  show(t, nodes, pods, () => "Planned");
}

/** Runs `simulate` and checks that it left the snapshot alone. */
export function untouched<T>(t: Context, snapshot: Snapshot, simulate: () => T): T {
  const podCounts = () =>
    Object.fromEntries(snapshot.nodes().map(({ name, pods }) => [name, pods.length]));
  const before = podCounts();
  const result = simulate();
  t.expect(podCounts(), {
    en: "Your code changed the snapshot that it was given. Simulate on a fork() instead. Pods per node",
    zh: "你的代码修改了传入的快照，请在 fork() 出的副本上模拟。各节点的 Pod 数",
  }).toEqual(before);
  return result;
}
