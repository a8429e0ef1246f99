import { parseCIDR, type PersistentVolume, type Pod, type Service } from "@reconcile/api";
import { addressKey, ruleFor, type Rule } from "@/labs/kube-proxy/solution/netfilter";
import type { DiskContents } from "@/labs/world/storage/disk-cloud";
import { podStatusText } from "@/cluster/basics/printers/status";
import type { Machine } from "@/cluster/kubernetes/processes/machine";
import { targetPathOf } from "@/cluster/kubernetes/storage/volumes";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { clientNode, podNode } from "./manifest";

export interface NodeContainer {
  readonly id: string;
  readonly state: "created" | "running" | "exited";
  /** The path of its network namespace. */
  readonly netns: string;
}

export interface PodDisk extends DiskContents {
  readonly id: string;
  readonly isAttached: boolean;
}

/**
 * Reads the pod's state from the kernel, the low-level runtime, the cloud and etcd. It calls none
 * of the student's code, so it reports what that code did, and not what it claims.
 */
export class NodeState {
  readonly #live: LiveCluster;

  constructor(live: LiveCluster) {
    this.#live = live;
  }

  get #machine(): Machine {
    return this.#live.cluster.machines.get(podNode)!;
  }

  get isKubeletRunning(): boolean {
    return this.#live.cluster.process(podNode).running;
  }

  /** The pod as the API server has it. */
  get pod(): Pod | undefined {
    return this.#live.stored.get<Pod>("pods/default", "web");
  }

  /** The column STATUS of `kubectl get pods`. */
  get status(): string | undefined {
    return this.pod && podStatusText(this.pod);
  }

  /** Whether the API server says that the newest container is ready. */
  get isReady(): boolean {
    const { ready, containerID = "" } = this.pod?.status?.containerStatuses?.[0] ?? {};
    return !!ready && this.isRunning && containerID.endsWith(this.container!.id);
  }

  get restarts(): number {
    return this.pod?.status?.containerStatuses?.[0]?.restartCount ?? 0;
  }

  /** The newest container. */
  get container(): NodeContainer | undefined {
    return this.#machine.shells.show().at(-1) as NodeContainer | undefined;
  }

  get isRunning(): boolean {
    return this.container?.state === "running";
  }

  /** The network namespace of the newest sandbox. */
  get netns(): string | undefined {
    return [...this.#machine.network.containers.keys()].at(-1);
  }

  /** The IP address of the interface in that namespace. */
  get address(): string | undefined {
    const links = this.netns === undefined ? [] : this.#machine.network.links(this.netns);
    const [address] = links.flatMap(({ addresses }) => addresses);
    return address && parseCIDR(address).ip;
  }

  get #volume(): PersistentVolume | undefined {
    return this.#live.stored.list<PersistentVolume>("persistentvolumes")[0];
  }

  /** The cloud's disk that the claim's PersistentVolume names. */
  get disk(): PodDisk | undefined {
    const { disks } = this.#live.cluster.cloud;
    const id = this.#volume?.spec?.csi?.volumeHandle ?? "";
    const contents = disks.contentsOf(id);
    return contents && { ...contents, id, isAttached: disks.diskAt(id, podNode) !== undefined };
  }

  /** Whether the pod's folder on the node leads to the disk. */
  get isMounted(): boolean {
    const { pod, disk } = this;
    if (!pod || !disk) return false;
    return this.#machine.storage.resolve(targetPathOf(this.#volume!, pod)).files === disk.files;
  }

  /** How many mounts the node has. A staged and published volume has two. */
  get mounts(): number {
    return (this.#machine.storage.show() as { mounts: unknown[] }).mounts.length;
  }

  /** Whether Kubernetes still counts the disk as attached. */
  get hasAttachment(): boolean {
    return this.#live.stored.list("storage.k8s.io/volumeattachments").length > 0;
  }

  get serviceAddress(): string | undefined {
    return this.#live.stored.get<Service>("services/default", "web")?.spec?.clusterIP;
  }

  /** The rule that a request from the client's node to the Service meets. */
  get rule(): Rule | undefined {
    const { netfilter, address } = this.#live.cluster.machines.get(clientNode)!;
    const chain = netfilter.chains.get(addressKey("TCP", this.serviceAddress ?? "", 80));
    return chain?.rules[ruleFor(chain.rules, { source: address })];
  }

  /** The IP address to which that rule sends the request. */
  get forwardsTo(): string | undefined {
    const { verdict, to = [] } = this.rule ?? {};
    return verdict === "forward" ? to[0]?.ip : undefined;
  }
}
