import type { ContainerPort, LabelSelector, Namespace, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { NetworkPolicy, NetworkPolicyPeer } from "../starter/objects";

type Labels = Record<string, string>;
export type Spec = NonNullable<NetworkPolicy["spec"]>;

export const nodes = ["n1", "n2"];
export const outside = "203.0.113.7";

/** n1 has the addresses 10.0.1.x, and n2 has 10.0.2.x. */
export const nodeOf = (address: string): string => `n${address.split(".")[2]}`;

function metadataOf(key: string) {
  const [namespace, name] = key.split("/");
  return { namespace, name };
}

/** A running pod. Each port is in a container of its own. */
export const newPod = (
  key: string,
  address: string,
  labels: Labels | undefined,
  ports: readonly ContainerPort[] = [],
): Pod => ({
  metadata: { ...metadataOf(key), labels },
  spec: {
    nodeName: nodeOf(address),
    containers: [{ name: "main" }, ...ports.map((port, i) => ({ name: `c${i}`, ports: [port] }))],
  },
  status: { phase: "Running", podIP: address },
});

export const inPhase = (pod: Pod, phase: NonNullable<Pod["status"]>["phase"]): Pod => ({
  ...pod,
  status: { ...pod.status, phase },
});

export const terminating = (pod: Pod): Pod => ({
  ...pod,
  metadata: { ...pod.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" },
});

export const relabeled = <T extends Pod | Namespace>(object: T, labels: Labels): T => ({
  ...object,
  metadata: { ...object.metadata, labels: { ...object.metadata?.labels, ...labels } },
});

const nameLabel = "kubernetes.io/metadata.name";

export const newNamespace = (name: string, labels?: Labels): Namespace => ({
  metadata: { name, labels: { [nameLabel]: name, ...labels } },
});

/** Without `policyTypes`, the policy applies to the directions for which it has a list of rules. */
export function newPolicy(key: string, podSelector: LabelSelector, spec: Spec): NetworkPolicy {
  const policyTypes = [...(spec.ingress ? ["Ingress"] : []), ...(spec.egress ? ["Egress"] : [])];
  return { metadata: metadataOf(key), spec: { podSelector, policyTypes, ...spec } };
}

export const app = (name: string): LabelSelector => ({ matchLabels: { app: name } });
export const named = (name: string): LabelSelector => ({ matchLabels: { [nameLabel]: name } });
/** A selector without `matchLabels`, for the objects that don't have this label. */
export const without = (key: string, value: string): LabelSelector => ({
  matchExpressions: [{ key, operator: "NotIn", values: [value] }],
});
export const podsOf = (name: string): NetworkPolicyPeer => ({ podSelector: app(name) });

export const namespaces: readonly Namespace[] = frozen([
  newNamespace("shop", { team: "retail" }),
  newNamespace("pay", { team: "finance" }),
  newNamespace("kube-system"),
]);

/** The pods of stages 1 to 3, as in the instructions. */
export const pods: readonly Pod[] = frozen([
  newPod("shop/web", "10.0.1.1", { app: "web" }),
  newPod("shop/api", "10.0.2.1", { app: "api" }, [{ name: "http", containerPort: 8080 }]),
  newPod("shop/db", "10.0.1.10", { app: "db" }, [
    { name: "metrics", containerPort: 9100 },
    { name: "sql", containerPort: 5432 },
  ]),
  newPod("pay/api", "10.0.1.2", { app: "api" }, [{ name: "http", containerPort: 9090 }]),
  newPod("pay/db", "10.0.2.10", { app: "db" }, [{ name: "sql", containerPort: 3306 }]),
  newPod("kube-system/dns", "10.0.2.53", { "k8s-app": "kube-dns" }, [
    { name: "dns", containerPort: 53, protocol: "UDP" },
  ]),
]);
