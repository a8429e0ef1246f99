import type { Pod, Random } from "@reconcile/api";
import { estimate } from "./estimator";
import type { Expander, Option } from "./expanders";
import type { NodeGroup } from "./node_groups";
import { isExpendable, isUnschedulable } from "./pods";
import type { Snapshot } from "./snapshot";

/** Returns the pending pods that can be scheduled only if a node is added. */
export function podsNeedingNodes(
  snapshot: Snapshot,
  pending: readonly Pod[],
  groups: readonly NodeGroup[],
): Pod[] {
  const trial = snapshot.fork();
  for (const { nodes, targetSize, template } of groups)
    for (let count = nodes.length; count < targetSize; count++) trial.addNode(template);
  const stuck: Pod[] = [];
  for (const pod of pending) {
    if (!isUnschedulable(pod) || isExpendable(pod)) continue;
    if (!trial.schedule(pod)) stuck.push(pod);
  }
  return stuck;
}

/** Picks the group to grow for these pods, or undefined if no group can help. */
export function planScaleUp(
  snapshot: Snapshot,
  pods: readonly Pod[],
  groups: readonly NodeGroup[],
  expanders: readonly Expander[],
  random: Random,
): Option | undefined {
  const options = groups
    .map((group) => ({
      group,
      ...estimate(snapshot, pods, group.template, group.maxSize - group.targetSize),
    }))
    .filter(({ nodeCount }) => nodeCount > 0);
  if (options.length === 0) return undefined;
  return random.pick(expanders.reduce((left, expander) => expander(left), options));
}
