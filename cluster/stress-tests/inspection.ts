import { labelSelectorAsSelector, type Pod, type ReplicaSet, type Service } from "@reconcile/api";
import { podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { ping } from "@/labs/world/network/packet";
import type { Cluster } from "@/cluster/kubernetes/cluster";
import type { Machine } from "@/cluster/kubernetes/processes/machine";

/** What the namespace `default` of a cluster should have. */
export interface Wanted {
  readonly sets: readonly ReplicaSet[];
  readonly services: readonly Service[];
  readonly claims: readonly string[];
}

/** What is not as it is wanted: in the API, on the machines, and in the cloud. */
export async function problemsOf(cluster: Cluster, wanted: Wanted): Promise<string[]> {
  const pods = await listPods(cluster);
  const problems = [...podProblems(cluster, pods, wanted.sets)];
  // The rest can only be right when these are.
  if (problems.length > 0) return problems;
  for (const machine of cluster.machines.values()) {
    const here = pods.filter(({ spec }) => spec?.nodeName === machine.name);
    problems.push(...(await machineProblems(machine, here)));
  }
  return [
    ...problems,
    ...(await serviceProblems(cluster, pods, wanted.services)),
    ...wayProblems(cluster, pods),
    ...(await volumeProblems(cluster, pods, wanted.claims)),
  ];
}

/** What is still there of anything. */
export async function leftoversIn(cluster: Cluster): Promise<string[]> {
  const { client, cloud } = cluster;
  const list = (group: string, resource: string) =>
    cluster.sim.drive(() => client.resource(group, "v1", resource, undefined).list({}));
  const problems: string[] = [];
  const count = (what: string, number: number) => {
    if (number > 0) problems.push(`${number} ${what}`);
  };
  count("pods", (await listPods(cluster)).length);
  // The Service `kubernetes` always has one slice, one address and one chain of rules.
  count("endpoint slices", (await list("discovery.k8s.io", "endpointslices")).items.length - 1);
  count("addresses of Services", (await list("networking.k8s.io", "ipaddresses")).items.length - 1);
  count("volumes", (await list("", "persistentvolumes")).items.length);
  count("attachments", (await list("storage.k8s.io", "volumeattachments")).items.length);
  count("disks", (await cloud.disks.listDisks()).length);
  for (const { name, runtime, network, netfilter, storage } of cluster.machines.values()) {
    count(`sandboxes on ${name}`, (await runtime.listPodSandbox()).length);
    count(`network namespaces on ${name}`, network.containers.size);
    count(`rules on ${name}`, netfilter.chains.size - 1);
    count(`mounts on ${name}`, (await storage.list()).length);
    count(`folders on ${name}`, storage.emptyFolders.length);
  }
  return problems;
}

async function listPods({ sim, client }: Cluster): Promise<Pod[]> {
  return (await sim.drive(() => client.pods("default").list({}))).items;
}

/** As many pods as each set asks for, all of them ready, on machines that are there, and no two with one address. */
function* podProblems(
  { machines }: Cluster,
  pods: readonly Pod[],
  sets: readonly ReplicaSet[],
): Generator<string> {
  for (const { metadata, spec } of sets) {
    const selector = labelSelectorAsSelector(spec?.selector);
    const count = pods.filter((pod) => selector.matches(pod.metadata?.labels ?? {})).length;
    if (count !== spec?.replicas) yield `${metadata?.name}: ${count} pods`;
  }
  const addresses = new Map<string, string>();
  for (const { metadata, spec, status } of pods) {
    const { name = "" } = metadata ?? {};
    if (!isReady({ status })) yield `${name} is ${status?.phase}, and not ready`;
    if (!machines.has(spec?.nodeName ?? "")) yield `${name} is on ${spec?.nodeName}, which is gone`;
    const other = addresses.get(status?.podIP ?? "");
    if (other !== undefined) yield `${name} and ${other} have the same address`;
    addresses.set(status?.podIP ?? "", name);
  }
}

/** Each pod runs once, with the address that the API shows, and nothing else does. */
async function machineProblems(
  { name, runtime, network }: Machine,
  pods: readonly Pod[],
): Promise<string[]> {
  const problems: string[] = [];
  const left = new Map(pods.map((pod) => [pod.metadata?.uid ?? "", pod]));
  for (const { id, state, metadata, labels } of await runtime.listPodSandbox()) {
    const uid = labels[podUidLabel] ?? "";
    const pod = left.get(uid);
    left.delete(uid);
    const { network: given } = await runtime.podSandboxStatus(id);
    const running = await runtime.listContainers({ podSandboxId: id, state: "CONTAINER_RUNNING" });
    if (pod === undefined) problems.push(`${name} has a sandbox too many for ${metadata.name}`);
    else if (state !== "SANDBOX_READY" || given.ip !== pod.status?.podIP)
      problems.push(`${metadata.name} is ${state} at ${given.ip}, not ${pod.status?.podIP}`);
    else if (running.length !== pod.spec?.containers.length)
      problems.push(`${metadata.name} has ${running.length} running containers`);
  }
  for (const { metadata } of left.values()) problems.push(`${metadata?.name} does not run`);
  if (network.containers.size !== pods.length)
    problems.push(`${name} has ${network.containers.size} network namespaces`);
  return problems;
}

/** From every machine each Service leads to its pods, and to nothing else. */
async function serviceProblems(
  { sim, client, machines }: Cluster,
  pods: readonly Pod[],
  services: readonly Service[],
): Promise<string[]> {
  const problems: string[] = [];
  for (const { metadata, spec } of services) {
    const { name = "" } = metadata ?? {};
    const service = await sim.drive(() => client.services("default").get(name));
    const selector = labelSelectorAsSelector({ matchLabels: spec?.selector ?? {} });
    const wanted = pods
      .filter((pod) => selector.matches(pod.metadata?.labels ?? {}))
      .map(({ status }) => status?.podIP);
    const address = `TCP ${service.spec?.clusterIP}:${spec?.ports?.[0]?.port}`;
    for (const machine of machines.values()) {
      const rules = machine.netfilter.chains.get(address)?.rules ?? [];
      const to = rules[0]?.to?.map(({ ip }) => ip) ?? [];
      if (to.sort().join() !== wanted.sort().join()) {
        problems.push(
          `${name} leads to ${to.length} pods of ${wanted.length} from ${machine.name}`,
        );
      }
    }
  }
  return problems;
}

/** A packet finds its way from the first pod to the last one of each machine, and the answer back. */
function wayProblems({ machines, cloud }: Cluster, pods: readonly Pod[]): string[] {
  const networks = [cloud.router, ...[...machines.values()].map(({ network }) => network)];
  const [first] = pods;
  const node = first?.spec?.nodeName ?? "";
  const own = [...(machines.get(node)?.network.containers ?? [])].find(([, { ips }]) =>
    ips.includes(first?.status?.podIP ?? ""),
  );
  const targets = new Map(pods.map((pod) => [pod.spec?.nodeName, pod]));
  return [...targets.values()].flatMap(({ metadata, status }) =>
    ping(networks, { node, netns: own?.[0] ?? "" }, status?.podIP ?? "").ok
      ? []
      : [`${first?.metadata?.name} does not reach ${metadata?.name}`],
  );
}

/** Each claim has one disk, which is where its pod is. None was ever on two nodes, or torn away from one that had it mounted. */
async function volumeProblems(
  { sim, client, cloud, machines }: Cluster,
  pods: readonly Pod[],
  claims: readonly string[],
): Promise<string[]> {
  const disks = await cloud.disks.listDisks();
  const problems = [
    ...[...cloud.disks.shared].map((id) => `${id} was attached to two nodes at once`),
    ...cloud.disks.accidents.map((what) => `detached while it was mounted: ${what}`),
    ...(disks.length === claims.length ? [] : [`${disks.length} disks`]),
  ];
  for (const name of claims) {
    const claim = await sim.drive(() => client.claims("default").get(name));
    const disk = disks.find((one) => one.name === claim.spec?.volumeName);
    const pod = pods.find(({ spec }) =>
      spec?.volumes?.some((one) => one.persistentVolumeClaim?.claimName === name),
    );
    const mounted = [...machines.values()].filter(({ storage }) => storage.uses(disk?.id ?? ""));
    const places = [disk?.attachments.map(({ node }) => node), mounted.map((one) => one.name)];
    const [attachedTo, mountedOn] = places.map((place) => place?.join() ?? "");
    const { nodeName } = pod?.spec ?? {};
    if (attachedTo !== nodeName || mountedOn !== nodeName) {
      problems.push(
        `${name} is attached to "${attachedTo}" and mounted on "${mountedOn}", its pod is on ${nodeName}`,
      );
    }
  }
  return problems;
}

function isReady({ status }: Pick<Pod, "status">): boolean {
  return (
    status?.phase === "Running" &&
    status.conditions?.some((one) => one.type === "Ready" && one.status === "True") === true
  );
}
