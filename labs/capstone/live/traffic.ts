import type { Pod, Service } from "@reconcile/api";
import { ping } from "@/labs/world/network/packet";
import { isListening } from "@/labs/kubelet/in-cluster/containers";
import type { LiveCluster } from "./live-cluster";

export interface Reply {
  readonly ok: boolean;
  readonly text: string;
}

const failure = (text: string): Reply => ({ ok: false, text: `curl: ${text}` });

/**
 * Sends one request from the first node that is up: through the rules that kube-proxy wrote, along the routes of the CNI plugin, to a container.
 * @param url `web`, `web.default:80`, or the IP address of a Service or a pod
 */
export async function request(
  { cluster, stored, faults, sim }: LiveCluster,
  url: string,
): Promise<Reply> {
  const [host = "", port = "80"] = url
    .replace(/^https?:\/\//, "")
    .replace(/\/.*/, "")
    .split(":");
  const [name = "", namespace = "default"] = host.split(".");
  const destination = /^\d+(\.\d+){3}$/.test(host)
    ? host
    : stored.get<Service>(`services/${namespace}`, name)?.spec?.clusterIP;
  if (!destination || destination === "None") return failure(`(6) Could not resolve host: ${host}`);
  const machines = [...cluster.machines.values()].filter(
    (one) => !faults.has("power-off", one.name),
  );
  const [from] = machines;
  const timedOut = failure(`(28) Failed to connect to ${host} port ${port}: Connection timed out`);
  const refused = failure(`(7) Failed to connect to ${host} port ${port}: Connection refused`);
  if (!from) return timedOut;
  const flow = from.netfilter.receive({
    protocol: "TCP",
    source: from.address,
    sourcePort: 40_000,
    destination,
    port: Number(port),
  });
  from.netfilter.deleteFlow(flow);
  if (flow.verdict === "reject") return refused;
  const endpoint = flow.endpoint ?? { ip: destination, port: Number(port) };
  const pod = stored
    .list<Pod>("pods")
    .find(({ status }) => status?.podIP === endpoint.ip && status.phase === "Running");
  // A hollow node has no network to cross, and no container to refuse.
  if (pod && cluster.hollowNodes.has(pod.spec?.nodeName))
    return { ok: true, text: `Hello from ${pod.metadata?.name} on ${pod.spec?.nodeName} (hollow)` };
  const to = machines.find((one) => one.name === pod?.spec?.nodeName);
  if (!pod || !to) return timedOut;
  const networks = [...new Set([cluster.cloud.router, from.network, to.network])];
  const { ok, request: way } = ping(networks, { node: from.name }, endpoint.ip);
  if (!ok) return timedOut;
  // The node itself has this address.
  if (!way.hops.at(-1)?.netns && !pod.spec?.hostNetwork) return refused;
  for (const container of pod.spec?.containers ?? [])
    if (await isListening(to.runtime, sim.now, pod, container, endpoint.port))
      return {
        ok: true,
        text: `Hello from ${pod.metadata?.name} on ${to.name} (${container.image})`,
      };
  return refused;
}
