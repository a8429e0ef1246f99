import type { Capabilities, Json, Node, Pod, ResourceList } from "@reconcile/api";
import { noOldBehaviors, type OldBehaviors } from "@/cluster/basics/old-behaviors";
import type { ImageUsage } from "@/lib/contract/mission";
import type { Component, ProcessHandle, Simulation } from "@/lib/sim";
import { fromTemplate } from "@/labs/cluster-autoscaler/solution/snapshot";
import {
  NodeGroups,
  nodeGroupService,
  type NodeGroupSpec,
} from "./controllers/cluster-autoscaler/node-groups";
import { RESTClusterClient } from "@/cluster/basics/client/client";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { EtcdProcess } from "@/labs/world/etcd/etcd-process";
import { unplugged, type PodConnector } from "./node/pod-connector";
import { withAddresses } from "./node/addresses";
import { DNSContainers } from "./dns/containers";
import type { StatsSource } from "./node/kernel/kernel";
import type { Machine } from "./processes/machine";
import { AnyImageRegistry } from "./node/registry";
import type { WarningRewriter } from "./apiserver/registry/serving";
import { RpcServer } from "@/labs/world/rpc/rpc";
import { StorageNode } from "@/labs/world/storage/storage-node";
import { Cloud, cloudProcess, cloudService } from "./network/cloud";
import type { ElectionSettings } from "@/cluster/basics/client/election";
import {
  everyAddon,
  type Addon,
  type ClusterOptions,
  type Programs,
  type ReplicatedEtcd,
} from "./cluster-options";
import type { ClusterParts } from "./processes/parts";
import * as references from "./processes/programs";

export type { ClusterOptions, Programs, ReplicatedEtcd };

export const admin = { commonName: "kubernetes-admin", organizations: ["system:masters"] };

/** What the composition root needs of a component, whatever it is: that it can be shown. */
type Shown = Json;

/**
 * A cluster on the simulation kernel, one process a component: `etcd`, `apiserver`, `controller-manager` and `scheduler`, each with a standby; for each node one with its name, the kubelet, and
 * another for kube-proxy; those of the cloud; and `user`, through which a test or a figure speaks. Every part can be replaced.
 */
export class Cluster {
  readonly sim: Simulation;
  parts: ClusterParts;
  /** The names of the components. */
  readonly processes: string[] = [];
  readonly etcdMembers: readonly string[];
  readonly cloud: Cloud;
  readonly machines = new Map<string, Machine>();
  readonly hollowNodes: ReadonlySet<string | undefined>;
  /** The user's way to the API server. */
  readonly client: ClusterClient;
  readonly statsOf: StatsSource = ({ metadata, spec }) =>
    this.machines.get(spec?.nodeName ?? "")?.kernel.statsOf(metadata?.uid) ?? [];
  readonly dnsContainers: DNSContainers = new DNSContainers((onStart) => {
    this.#spawn("coredns", (cap) => {
      onStart();
      return new this.#programs.CoreDNSProcess(cap, this.parts);
    });
    return this.process("coredns");
  });
  readonly hasRealPorts: boolean;
  readonly oldBehaviors: OldBehaviors;
  readonly #mountsThroughDriver: boolean;
  readonly #isProvided: NonNullable<ClusterOptions["isProvided"]>;
  readonly #addons: readonly Addon[];
  readonly #usage: readonly ImageUsage[];
  readonly #registry: AnyImageRegistry;
  readonly #interactive: ClusterOptions["interactive"];
  readonly #nodeGroups: NodeGroups;
  readonly #connector: PodConnector;
  #programs: Programs;

  constructor(
    sim: Simulation,
    {
      parts,
      nodes,
      hollowNodes = [],
      program,
      usage = [],
      hasRealPorts = false,
      mountsThroughDriver = false,
      isProvided = () => false,
      warnsOfReplacements = false,
      oldBehaviors = noOldBehaviors,
      addons = everyAddon,
      autoscaling,
      proxies = Infinity,
      etcd,
      connector = unplugged,
      programs = references,
      interactive,
    }: ClusterOptions,
  ) {
    this.sim = sim;
    this.#programs = programs;
    this.#interactive = interactive;
    this.parts = {
      ...programs.parts,
      ...(!interactive && { eventRecorder: () => () => {} }),
      ...parts,
    };
    this.cloud = new Cloud(sim.clock);
    this.hollowNodes = new Set(hollowNodes.map(({ metadata }) => metadata?.name));
    this.#addons = addons;
    this.#usage = usage;
    this.hasRealPorts = hasRealPorts;
    this.#mountsThroughDriver = mountsThroughDriver;
    this.#isProvided = isProvided;
    this.oldBehaviors = oldBehaviors;
    this.#connector = connector;
    this.#registry = new AnyImageRegistry(program);
    const fixedNodes = nodes.length + hollowNodes.length;
    this.#nodeGroups = this.#newNodeGroups(autoscaling?.nodeGroups ?? [], fixedNodes, proxies);
    this.etcdMembers = etcd?.members ?? ["etcd"];
    const warns = warnsOfReplacements && !oldBehaviors.omitsReplacementWarnings;
    const rewriteWarnings = warns ? programs.newReplacementWarner(oldBehaviors) : undefined;
    this.#startControlPlane(etcd, Boolean(autoscaling ?? interactive), rewriteWarnings);
    if (addons.includes("cloud")) this.#startCloud(autoscaling?.nodeGroups !== undefined);
    for (const [i, node] of nodes.entries()) this.#startNode(node, i + 1, i < proxies);
    if (hollowNodes.length > 0) this.#startHollowNodes(hollowNodes, nodes.length + 1);
    this.client = sim.spawn("user", (cap) => new User(cap, this.parts)).component!.client;
  }

  /** A machine fails for ever, with all that runs on it. */
  lose(node: string): void {
    for (const name of this.processesOn(node)) {
      this.process(name).crash();
      this.processes.splice(this.processes.indexOf(name), 1);
    }
    this.cloud.disks.removeNode(node);
    this.#nodeGroups.forget(node);
    this.machines.get(node)?.shells.shutDown();
    this.machines.delete(node);
  }

  /** Processes and machines run these programs from their next start on. */
  use(programs: Programs): void {
    this.#programs = programs;
    this.parts = programs.parts;
  }

  /** A machine loses its containers and its kernel's state, as in a reboot. Crash its processes first. */
  resetMachine(name: string): void {
    const { number, capacity } = this.machines.get(name)!;
    this.#bootMachine(name, number, capacity);
  }

  /** Installs the controller of the Gateway API, unless the cluster has it. */
  startGatewayController(): void {
    if (this.processes.includes("gateway-controller")) return;
    this.#spawn(
      "gateway-controller",
      (cap) => new this.#programs.GatewayControllerProcess(cap, this.parts, this.cloud.gateways),
    );
  }

  processesOn(node: string): string[] {
    return [node, kubeProxyOn(node)].filter((name) => this.processes.includes(name));
  }

  process(name: string): ProcessHandle<unknown> {
    return this.sim.process(name);
  }

  #startControlPlane(
    replicated: ReplicatedEtcd | undefined,
    scalesPods: boolean,
    rewriteWarnings: WarningRewriter | undefined,
  ): void {
    if (replicated) {
      for (const name of replicated.members)
        this.#spawn(name, (cap) => replicated.newMember(cap, this.parts));
    } else {
      this.#spawn(
        "etcd",
        (cap) => new EtcdProcess(cap, this.parts.etcd),
        (etcd) => etcd.show(),
      );
    }

    this.#spawn(
      "apiserver",
      (cap) =>
        new this.#programs.ApiServerProcess(
          cap,
          this.parts,
          replicated?.connect(cap) ?? "etcd",
          this.#interactive?.schemas,
          this.#interactive !== undefined,
          this.#interactive?.mirrorPods,
          this.statsOf,
          this.#interactive?.listRate,
          rewriteWarnings,
        ),
      (server) => ({ ...server.served }),
    );

    for (const number of this.#addons.includes("standby") ? ["", "-2"] : [""]) {
      this.#spawn(
        `controller-manager${number}`,
        (cap) =>
          new this.#programs.ControllerManagerProcess(cap, this.parts, this.#election(cap), {
            isInteractive: this.#interactive !== undefined,
            scalesPods,
            statsOf: this.statsOf,
            oldBehaviors: this.oldBehaviors,
          }),
        (manager) => manager.show(),
      );
      this.#spawn(
        `scheduler${number}`,
        (cap) => this.parts.scheduler(cap, this.parts, this.#election(cap)),
        (scheduler) => scheduler.show(),
      );
    }
  }

  /** What a component needs to elect a leader with its standby, if it has one. */
  #election({ name }: Capabilities): ElectionSettings | undefined {
    if (!this.#addons.includes("standby")) return undefined;
    return {
      lease: `kube-${name.replace(/-2$/, "")}`,
      // Whatever keeps the control plane running starts it again, such as the kubelet of its machine.
      exit: () => {
        const { sim } = this;
        sim.at(sim.now, () => this.process(name).crash());
        sim.at(sim.now + 1_000, () => this.process(name).restart());
      },
    };
  }

  #startCloud(scalesNodes: boolean): void {
    const { disks, router } = this.cloud;
    this.#spawn(
      cloudProcess,
      (cap) => new RpcServer(cap, { [cloudService]: disks, [nodeGroupService]: this.#nodeGroups }),
    );
    if (scalesNodes) {
      this.#spawn(
        "cluster-autoscaler",
        (cap) => new this.#programs.ClusterAutoscalerProcess(cap, this.parts),
      );
    }
    this.#spawn(
      "csi-controller",
      (cap) => new this.#programs.CSIControllerProcess(cap, this.parts),
    );
    this.#spawn(
      "cloud-controller-manager",
      (cap) =>
        new this.#programs.CloudControllerManagerProcess(cap, this.parts, router, {
          isInteractive: this.#interactive !== undefined,
        }),
    );
  }

  /** Their machines are numbered after the cluster's fixed nodes. */
  #newNodeGroups(specs: readonly NodeGroupSpec[], fixedNodes: number, proxies: number): NodeGroups {
    let number = fixedNodes;
    return new NodeGroups(this.sim, specs, {
      launch: (template) => {
        const name = `n${++number}`;
        this.#startNode(fromTemplate(template, name), number, number <= proxies);
        return name;
      },
      terminate: (node) => this.lose(node),
    });
  }

  #bootMachine(name: string, number: number, capacity: ResourceList | undefined): void {
    const { storage, shells } = this.machines.get(name) ?? {};
    shells?.shutDown();
    const { clock, random } = this.sim;
    const surroundings = { clock, random, registry: this.#registry, cloud: this.cloud };
    const machine = new this.#programs.Machine(
      {
        name,
        number,
        storage,
        capacity,
        usage: this.#usage,
        hasRealPorts: this.hasRealPorts,
        hasPullNotices:
          this.oldBehaviors.pullEventsHaveNotices ||
          (this.oldBehaviors.listRateChangesObjects && Boolean(this.#interactive?.listRate)),
        mountsThroughDriver: this.#mountsThroughDriver,
        isProvided: this.#isProvided,
        oldBehaviors: this.oldBehaviors,
        connector: this.#connector,
        ...surroundings,
      },
      this.parts,
    );
    this.machines.set(name, machine);
  }

  #startNode(node: Node, number: number, hasProxy: boolean): void {
    const name = node.metadata?.name ?? "";
    this.#bootMachine(name, number, node.status?.capacity);
    const machine = () => this.machines.get(name)!;
    this.#spawn(
      name,
      (cap) => new this.#programs.KubeletProcess(cap, this.parts, machine(), node),
      (kubelet) => kubelet.show(),
    );
    if (hasProxy && this.#addons.includes("kube-proxy")) {
      this.#spawn(
        kubeProxyOn(name),
        (cap) => new this.#programs.KubeProxyProcess(cap, this.parts, machine()),
      );
    }
  }

  #startHollowNodes(nodes: readonly Node[], firstNumber: number): void {
    // The cloud controller deletes a silent node that the cloud doesn't know.
    for (const { metadata } of nodes) new StorageNode(this.cloud.disks, metadata?.name ?? "");
    const addressed = nodes.map((node, i) => withAddresses(node, firstNumber + i));
    this.#spawn(
      "hollow-nodes",
      (cap) => new this.#programs.HollowNodesProcess(cap, this.parts, addressed),
    );
  }

  #spawn<C extends Component>(
    name: string,
    factory: (cap: Capabilities) => C,
    show?: (component: C) => Shown,
  ): void {
    this.processes.push(name);
    this.sim.spawn<C>(name, factory, {
      onError: this.#interactive ? "crash" : "throw",
      observe: show as ((component: Awaited<C>) => Json) | undefined,
    });
  }
}

const kubeProxyOn = (node: string) => `kube-proxy-${node}`;

/** Somebody with a client. */
class User {
  readonly client: ClusterClient;

  constructor(capabilities: Capabilities, { probe }: ClusterParts) {
    this.client = new RESTClusterClient(capabilities, admin, probe);
  }

  start(): void {}

  onMessage(from: string, message: Json): void {
    this.client.onMessage(from, message);
  }
}

/** A node as kubelets register them. */
export function newNode(
  name: string,
  {
    cpu = "4",
    memory = "16Gi",
    pods = "110",
    disk,
    labels = {},
  }: {
    cpu?: string;
    memory?: string;
    pods?: string;
    disk?: string;
    labels?: Record<string, string>;
  } = {},
): Node {
  const amounts = { cpu, ...(disk && { "ephemeral-storage": disk }), memory, pods };
  return {
    metadata: {
      name,
      labels: {
        "kubernetes.io/hostname": name,
        "kubernetes.io/os": "linux",
        "kubernetes.io/arch": "amd64",
        ...labels,
      },
    },
    spec: {},
    status: {
      capacity: amounts,
      allocatable: amounts,
      conditions: [{ type: "Ready", status: "True" }],
    },
  };
}

/** Pods by phase, and how many have a node. */
export function summaryOf(pods: readonly Pod[]): { total: number; bound: number; running: number } {
  return {
    total: pods.length,
    bound: pods.filter(({ spec }) => spec?.nodeName).length,
    running: pods.filter(({ status }) => status?.phase === "Running").length,
  };
}
