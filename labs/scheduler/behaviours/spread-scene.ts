import type { TopologySpreadConstraint } from "@reconcile/api";
import { pod, selects } from "@/labs/world/manifests";

export const web = { app: "web" };
export const uneven = "Unschedulable: node(s) didn't match pod topology spread constraints";
export const unlabelled =
  "UnschedulableAndUnresolvable: node(s) didn't match pod topology spread constraints (missing required label)";

export function evenly(
  topologyKey: string,
  more: Partial<TopologySpreadConstraint> = {},
): TopologySpreadConstraint {
  return {
    maxSkew: 1,
    topologyKey,
    whenUnsatisfiable: "DoNotSchedule",
    ...selects("app=web"),
    ...more,
  };
}

export const spreading = (...topologySpreadConstraints: TopologySpreadConstraint[]) =>
  pod("new", { labels: web, spec: { topologySpreadConstraints } });
export const webs = (...nodes: string[]) =>
  nodes.map((on, i) => pod(`web-${i}`, { on, labels: web }));
