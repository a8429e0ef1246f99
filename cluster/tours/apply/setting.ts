/** The places of the tour's picture. A page can import this file without the cluster. */
import type { Place } from "@/lib/contract/scene";
import type { Tour } from "@/lib/contract/tour";
import { say } from "@/cluster/tools/why/words";

const controller = (kind: string): Place => ({
  kind: "process",
  label: say(`${kind} controller`, `${kind} 控制器`),
});
const node = (name: string): Place => ({
  kind: "node",
  label: say(`Node ${name}`, `节点 ${name}`),
});

const places = {
  kubectl: { kind: "process", label: "kubectl" },
  api: { kind: "process", label: say("API server", "API Server") },
  etcd: { kind: "store", label: "etcd" },
  deployments: controller("Deployment"),
  replicasets: controller("ReplicaSet"),
  scheduler: { kind: "process", label: say("Scheduler", "调度器") },
  slices: controller("EndpointSlice"),
  n1: node("n1"),
  n2: node("n2"),
  n3: node("n3"),
} satisfies Record<string, Place>;

export type PlaceId = keyof typeof places;

export const setting: Pick<Tour, "layout" | "places" | "links"> = {
  layout: [
    "kubectl api etcd",
    "deployments api etcd",
    "replicasets api n1",
    "scheduler api n2",
    "slices api n3",
  ],
  places,
  links: Object.keys(places).flatMap((id) => (id === "api" ? [] : `${id} - api`)),
};
