import type { Capabilities, Node } from "@reconcile/api";
import type { EtcdClient } from "@/labs/world/etcd/etcd-client";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import type { ImageUsage } from "@/lib/contract/mission";
import type { Component } from "@/lib/sim";
import type { MirrorPodSource } from "./apiserver/mirror-pods";
import type { Schemas } from "./apiserver/openapi/schema";
import type { NodeGroupSpec } from "./controllers/cluster-autoscaler/node-groups";
import type { ContainerFilter } from "./node/endless-containers";
import type { PodConnector } from "./node/pod-connector";
import type { ClusterParts } from "./processes/parts";
import type * as references from "./processes/programs";

export type Programs = typeof references;

/** The components that a cluster can have beside its control plane and kubelets. */
export const everyAddon = ["kube-proxy", "cloud", "standby"] as const;
export type Addon = (typeof everyAddon)[number];

/** An etcd of several members. It is handed in, so that a cluster with one member doesn't load Raft. */
export interface ReplicatedEtcd {
  /** The names of the members' processes. */
  readonly members: readonly string[];
  newMember(capabilities: Capabilities, parts: ClusterParts): Component;
  connect(capabilities: Capabilities): EtcdClient;
}

export interface ClusterOptions {
  /** Parts to put in the place of the references. */
  readonly parts?: Partial<ClusterParts>;
  readonly nodes: readonly Node[];
  /** More nodes, without a machine or a kubelet. The process `hollow-nodes` plays them all. */
  readonly hollowNodes?: readonly Node[];
  /** The program of all containers, such as `stopsAfter=200`. By default, they run until they are stopped. */
  readonly program?: string;
  /** The memory and CPU that the programs of images use. All others are idle. */
  readonly usage?: readonly ImageUsage[] | undefined;
  /** Whether nginx and httpd listen only on port 80, and two containers cannot share a port. */
  readonly hasRealPorts?: boolean | undefined;
  /**
   * Whether the csi lab's code decides what a pod finds in its volume. The kubelet then calls
   * `reconcileVolume`, and a container reaches its files through the driver's mounts. Claims must
   * ask for 10Gi or more, because that function repeats CreateVolume with this size.
   */
  readonly mountsThroughDriver?: boolean | undefined;
  /** Whether a mission provides a container. Its stand-in is then meant to keep running, so it gets no event about that. */
  readonly isProvided?: ContainerFilter | undefined;
  /** Whether a write gets a warning if the cluster replaces a workload's program or ignores its field. */
  readonly warnsOfReplacements?: boolean | undefined;
  /** Only a run that began in an earlier release has any. */
  readonly oldBehaviors?: OldBehaviors | undefined;
  /** The add-ons to run, by default all. A trace with fewer processes is easier to read. */
  readonly addons?: readonly Addon[];
  /** Runs the HPA controller, as an interactive cluster always does. With node groups and the `cloud` add-on, the cluster autoscaler runs too. */
  readonly autoscaling?: { readonly nodeGroups?: readonly NodeGroupSpec[] };
  /** The number of nodes that run kube-proxy, counted from the first. By default, all do. */
  readonly proxies?: number;
  /** A replicated etcd. By default, etcd is the single process `etcd`. */
  readonly etcd?: ReplicatedEtcd | undefined;
  /** Carries the requests of commands in containers. Without it, they time out. */
  readonly connector?: PodConnector;
  /** The programs that the processes run. The default is the references. */
  readonly programs?: Programs;
  /** The settings of a cluster that people use. Such a cluster validates what they send, records events and collects garbage, and an uncaught error only crashes its process. */
  readonly interactive?: {
    readonly schemas: Schemas;
    readonly mirrorPods?: MirrorPodSource;
    /** The bytes of lists that the API server can encode in a second. */
    readonly listRate?: number | undefined;
  };
}
