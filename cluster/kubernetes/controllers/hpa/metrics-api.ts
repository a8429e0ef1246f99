import { labelSelectorAsSelector, newNotFound } from "@reconcile/api";
import type {
  Clock,
  Deployment,
  KubernetesObject,
  ListOptions,
  Node,
  Pod,
  ServedResource,
} from "@reconcile/api";
import { shareOfLoad } from "./simulated-load";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { StatsSource } from "../../node/kernel/kernel";
import { isNodeReady } from "@/cluster/basics/client/node-status";
import type { LoopbackClient } from "../../apiserver/loopback";

const group = "metrics.k8s.io";
const apiVersion = `${group}/v1beta1`;
/** The last one counts, because a ReplicaSet has a copy of its Deployment's annotations. */
const scalable = ["replicasets", "statefulsets", "deployments"];

/** In thousandths of a core and of a byte. */
interface Usage {
  readonly cpu: number;
  readonly memory: number;
}

const idle: Usage = { cpu: 0, memory: 0 };
const quantitiesOf = ({ cpu, memory }: Usage) => ({
  cpu: cpu === 0 ? "0" : `${cpu}m`,
  memory: memory === 0 ? "0" : `${Math.round(memory / 1_024_000)}Ki`,
});

/** metrics.k8s.io, for `kubectl top`. It reports the load that the HPA controller sees, and computes it when it is asked. */
export function metricsAPI(
  client: LoopbackClient,
  clock: Clock,
  statsOf: StatsSource,
): ServedResource[] {
  const list = async <T extends KubernetesObject>(resource: string, options: ListOptions = {}) =>
    (await client.listerWatcher<T>(resource).list(options)).items;

  /** The usage of a pod's regular containers, and of its sidecars that are running, by name. */
  function measured(pod: Pod): Map<string, Usage> {
    return new Map([
      ...(pod.spec?.containers ?? []).map(({ name }) => [name, idle] as const),
      ...statsOf(pod).map(
        ({ name, cpu, memory }) => [name, { cpu, memory: memory * 1_000 }] as const,
      ),
    ]);
  }

  /** A share of the load that a workload declares replaces the measurement of the pod's first container. */
  async function runningPods(): Promise<Map<Pod, Map<string, Usage>>> {
    const pods = (await list<Pod>("pods")).filter(({ status }) => status?.phase === "Running");
    const usage = new Map(pods.map((pod) => [pod, measured(pod)]));
    for (const resource of scalable) {
      for (const workload of await list<Deployment>(resource)) {
        const selector = labelSelectorAsSelector(workload.spec?.selector);
        const own = () =>
          pods.filter(
            ({ metadata }) =>
              metadata?.namespace === workload.metadata?.namespace &&
              selector.matches(metadata?.labels),
          );
        for (const name of ["cpu", "memory"]) {
          for (const [pod, value] of shareOfLoad(name, workload, own)) {
            const containers = usage.get(pod)!;
            const first = pod.spec!.containers[0]!.name;
            containers.set(first, { ...containers.get(first)!, [name]: value });
          }
        }
      }
    }
    return usage;
  }

  async function podMetrics(): Promise<KubernetesObject[]> {
    return [...(await runningPods())].map(([{ metadata }, containers]) => ({
      metadata,
      containers: [...containers].map(([name, usage]) => ({ name, usage: quantitiesOf(usage) })),
    }));
  }

  async function nodeMetrics(): Promise<KubernetesObject[]> {
    const totals = new Map<string | undefined, Usage>();
    for (const [{ spec }, containers] of await runningPods()) {
      for (const usage of containers.values()) {
        const { cpu, memory } = totals.get(spec?.nodeName) ?? idle;
        totals.set(spec?.nodeName, { cpu: cpu + usage.cpu, memory: memory + usage.memory });
      }
    }
    return (await list<Node>("nodes")).filter(isNodeReady).map(({ metadata }) => ({
      metadata,
      usage: quantitiesOf(totals.get(metadata?.name) ?? idle),
    }));
  }

  function served(resource: string, kind: string, measure: typeof podMetrics): ServedResource {
    async function itemsIn(wanted: string): Promise<KubernetesObject[]> {
      const now = timestamp(clock.now());
      return (await measure())
        .filter(({ metadata }) => wanted === "" || metadata?.namespace === wanted)
        .map(({ metadata: { name, namespace, labels } = {}, ...rest }) => ({
          kind,
          apiVersion,
          timestamp: now,
          window: "15s",
          ...rest,
          metadata: { name, namespace, labels, creationTimestamp: now },
        }));
    }
    return {
      group,
      version: "v1beta1",
      resource,
      kind,
      namespaced: resource === "pods",
      singularName: "",
      storage: {
        async get({ namespace }, name) {
          const found = (await itemsIn(namespace)).find(({ metadata }) => metadata?.name === name);
          if (!found) throw newNotFound({ group, resource }, name);
          return found;
        },
        async list({ namespace }, { labelSelector, fieldSelector }) {
          const key = ({ metadata }: KubernetesObject) =>
            `${metadata?.namespace}/${metadata?.name}`;
          const selected = new Set(
            (await list(resource, { labelSelector, fieldSelector })).map(key),
          );
          const items = (await itemsIn(namespace)).filter((one) => selected.has(key(one)));
          return { kind: `${kind}List`, apiVersion, metadata: {}, items };
        },
      },
    };
  }

  return [served("nodes", "NodeMetrics", nodeMetrics), served("pods", "PodMetrics", podMetrics)];
}
