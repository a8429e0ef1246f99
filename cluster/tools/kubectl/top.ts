import { parseQuantity, type KubernetesObject, type Node, type ResourceList } from "@reconcile/api";
import { pathOf } from "./api";
import type { Commands, Invocation } from "./command";
import { alignColumns, warnNothingFound } from "./output";

interface Metrics extends KubernetesObject {
  readonly usage?: ResourceList;
  readonly containers?: readonly { readonly name: string; readonly usage: ResourceList }[];
}

/** CPU is in millicores, and memory in bytes. */
interface Usage {
  readonly cpu: number;
  readonly memory: number;
}

const sumUsage = (lists: readonly (ResourceList | undefined)[]): Usage => ({
  cpu: lists.reduce((sum, list) => sum + parseQuantity(list?.cpu ?? "0").milliValue(), 0),
  memory: lists.reduce((sum, list) => sum + parseQuantity(list?.memory ?? "0").value(), 0),
});
const cpuText = ({ cpu }: Usage) => `${cpu}m`;
const memoryText = ({ memory }: Usage) => `${Math.floor(memory / (1 << 20))}Mi`;

async function metricsOf(call: Invocation, type: "pods" | "nodes"): Promise<Metrics[]> {
  const {
    api,
    namespace,
    args: [name],
  } = call;
  const [resource] = await api.resources(
    (one) => one.group === "metrics.k8s.io" && one.name === type,
  );
  if (!resource) throw new Error("Metrics API not available");
  const path = pathOf(resource, namespace, name);
  return name
    ? [await api.json<Metrics>("GET", path)]
    : api.list(path, { labelSelector: call.flag("selector") });
}

function printRows(
  call: Invocation,
  header: string[],
  rows: { cells: string[]; usage: Usage }[],
): void {
  const sortBy = call.flag("sort-by");
  if (sortBy === "cpu" || sortBy === "memory")
    rows.sort((a, b) => b.usage[sortBy] - a.usage[sortBy]);
  else if (sortBy !== undefined) throw new Error("--sort-by accepts only cpu or memory");
  const lines = rows.map(({ cells }) => cells);
  call.print(alignColumns(call.has("no-headers") ? lines : [header, ...lines]));
}

async function topPods(call: Invocation): Promise<void> {
  const pods = await metricsOf(call, "pods");
  if (pods.length === 0) return warnNothingFound(call);
  const byContainer = call.has("containers");
  const inNamespace = (namespace = "") => (call.namespace ? [] : [namespace]);
  const rows = pods.flatMap(({ metadata: { name = "", namespace } = {}, containers = [] }) =>
    (byContainer ? containers.map((one) => [one]) : [containers]).map((rowContainers) => {
      const usage = sumUsage(rowContainers.map((one) => one.usage));
      const names = byContainer ? [name, rowContainers[0]!.name] : [name];
      return {
        usage,
        cells: [...inNamespace(namespace), ...names, cpuText(usage), memoryText(usage)],
      };
    }),
  );
  const names = byContainer ? ["POD", "NAME"] : ["NAME"];
  printRows(call, [...inNamespace("NAMESPACE"), ...names, "CPU(cores)", "MEMORY(bytes)"], rows);
}

async function topNodes(call: Invocation): Promise<void> {
  const metrics = new Map(
    (await metricsOf(call, "nodes")).map((one) => [one.metadata?.name, one.usage]),
  );
  const nodes = await call.api.list<Node>("/api/v1/nodes", {
    labelSelector: call.flag("selector"),
    fieldSelector: call.args[0] && `metadata.name=${call.args[0]}`,
  });
  const rows = nodes.map(({ metadata: { name = "" } = {}, status }) => {
    const usage = sumUsage([metrics.get(name)]);
    const allocatable = sumUsage([status?.allocatable]);
    const share = (key: keyof Usage) =>
      `${Math.floor((100 * usage[key]) / (allocatable[key] || Infinity))}%`;
    const cells = [cpuText(usage), share("cpu"), memoryText(usage), share("memory")];
    return {
      usage,
      cells: [name, ...cells.map((cell) => (metrics.has(name) ? cell : "<unknown>"))],
    };
  });
  printRows(call, ["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"], rows);
}

export const topCommands: Commands = {
  "top pod": {
    summary: { en: "Show the CPU and memory that pods use", zh: "显示 Pod 的 CPU 和内存用量" },
    usage: "[NAME] [--sort-by=cpu|memory]",
    flags: "selector|l= sort-by= no-headers containers all-namespaces|A",
    run: topPods,
  },
  "top node": {
    summary: { en: "Show the CPU and memory that nodes use", zh: "显示节点的 CPU 和内存用量" },
    usage: "[NAME] [--sort-by=cpu|memory]",
    flags: "selector|l= sort-by= no-headers",
    run: topNodes,
  },
};
