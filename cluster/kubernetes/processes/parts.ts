import type { NetworkParts } from "../network/pod-network";
import { Bridge } from "@/labs/cni/solution/bridge";
import { HostLocal } from "@/labs/cni/solution/host_local";
import { syncRoutes } from "@/labs/cni/solution/node_routes";
import { NetworkRuntime } from "@/labs/cni/solution/runtime";
import type { CustomResourceParts } from "@/labs/crd/registry/custom-resources";
import { referenceParts as referenceCustomResources } from "@/labs/crd/registry/reference";
import { ControllerServer } from "@/labs/csi/solution/controller";
import { NodeServer } from "@/labs/csi/solution/node";
import { reconcileVolume } from "@/labs/csi/solution/volume_manager";
import { Images } from "@/labs/cri/solution/images";
import { ContainerRuntime, type RuntimeParts } from "@/labs/cri/solution/runtime";
import {
  FlowController,
  type FlowControlConfig,
} from "@/labs/fair-queuing/solution/flow_controller";
import { buildHandlerChain } from "@/labs/handler-chain/solution/chain";
import { routeTo } from "@/labs/handler-chain/solution/router";
import { Balancer } from "@/labs/kube-proxy/solution/balancer";
import type { Chooser, RuleTable } from "@/labs/kube-proxy/solution/netfilter";
import { Proxier } from "@/labs/kube-proxy/solution/proxier";
import type { NodeInfo } from "@/labs/kube-proxy/solution/service_info";
import { newKubelet } from "@/labs/kubelet/solution/new_kubelet";
import { LeaderElector } from "@/labs/leader-lease/solution/leader_elector";
import { LeaseStore } from "@/labs/mvcc-store/solution/lease";
import { syncNode } from "@/labs/network-policy/solution/agent";
import { NodeLifecycle } from "@/labs/node-health/solution/controller";
import { newAuthenticator } from "@/labs/rbac/solution/authentication";
import { RBACAuthorizer } from "@/labs/rbac/solution/authorizer";
import type { RuleResolver } from "@/labs/rbac/solution/resolver";
import { UnionAuthorizer } from "@/labs/rbac/solution/union_authorizer";
import { syncDeployment } from "@/labs/rolling-update/solution/controller";
import { Server } from "@/labs/rolling-update/solution/server";
import { Cacher } from "@/labs/watch-cache/solution/cacher";
import type { Admission } from "@/labs/world/apiserver/admission";
import type { ClientParts } from "@/cluster/basics/client/parts";
import type { StoredResource } from "@/labs/world/apiserver/strategy";
import type {
  AsyncComponent,
  Authenticator,
  Authorizer,
  CSIController,
  CSINodeService,
  Capabilities,
  Clock,
  CloudDisks,
  Etcd,
  Json,
  KubernetesObject,
  Log,
  Mounter,
  Random,
  Registry,
  RuntimeService,
  Storage,
} from "@reconcile/api";
import { autoscalingParts, type AutoscalingParts } from "./autoscaling-parts";
import type { ElectionSettings } from "@/cluster/basics/client/election";
import { dnsParts, type DNSParts } from "../dns/parts";
import { controllerTools } from "./controller-tools";
import { SchedulerProcess } from "./scheduler-process";
import { newAdmissionChain, type AdmissionConfig } from "../apiserver/admission/admission";

export type { ClientParts };

/** What a part is made with that needs time and a place to complain. */
export interface PartConfig {
  readonly clock: Clock;
  readonly log: Log;
}

/** Puts something in front of the storage of a resource, such as a cache. */
export type StorageDecorator = <T extends KubernetesObject>(
  storage: Storage<T>,
  resource: StoredResource<T>,
) => Storage<T>;

/** The replaceable parts of the API server. */
export interface ApiServerParts {
  readonly buildHandlerChain: typeof buildHandlerChain;
  readonly routeTo: typeof routeTo;
  readonly authenticator: Authenticator;
  /** @param resolver knows the cluster's RBAC objects as they are at each moment */
  readonly authorizer: (resolver: RuleResolver) => Authorizer;
  readonly admission: (config: AdmissionConfig) => Admission;
  readonly customResources: CustomResourceParts;
  /** Which requests wait, and for how long, while the server is busy. */
  readonly flowController: (config: FlowControlConfig) => FlowController;
  /** What stands between a registry and etcd. */
  readonly storage: (config: PartConfig) => StorageDecorator;
}

/** The replaceable parts of the controller manager. */
export interface ControllerParts {
  /** Decides which nodes are down, and which of them lose their pods. */
  readonly NodeLifecycle: typeof NodeLifecycle;
  /** Decides what to write for one Deployment. */
  readonly syncDeployment: typeof syncDeployment;
}

/** The replaceable parts of a node. */
export interface NodeParts extends NetworkParts {
  readonly newKubelet: typeof newKubelet;
  /** The images on the node. */
  readonly images: (registry: Registry) => RuntimeParts["images"];
  readonly containerRuntime: (parts: RuntimeParts) => RuntimeService;
  /** Leads packets to the pods of all nodes. */
  readonly syncRoutes: typeof syncRoutes;
  readonly proxier: (
    node: NodeInfo,
    table: RuleTable,
  ) => Pick<Proxier, "onServiceUpdate" | "onEndpointSliceUpdate" | "syncProxyRules">;
  /** Chooses an endpoint for each connection, as the kernel does by kube-proxy's rules. */
  readonly balancer: (clock: Clock, random: Random) => Chooser;
}

/** The replaceable parts of a driver for volumes. */
export interface StorageParts {
  readonly csiController: (cloud: CloudDisks) => CSIController;
  readonly csiNode: (
    mounter: Mounter,
    node: string,
  ) => CSINodeService & Pick<NodeServer, "nodeGetInfo">;
  /** Only a cluster with `mountsThroughDriver` calls it. */
  readonly reconcileVolume: typeof reconcileVolume;
}

/** A whole scheduler, and what of it is shown. */
export interface SchedulerPart extends AsyncComponent {
  show(): Json;
}

/** Every part of a cluster, each the reference of a lab or anything that does the same. */
export interface ClusterParts
  extends ApiServerParts, AutoscalingParts, ClientParts, ControllerParts, NodeParts, StorageParts {
  readonly dns: DNSParts;
  readonly etcd: (config: { readonly clock: Clock }) => Etcd;
  readonly scheduler: (
    capabilities: Capabilities,
    parts: ClientParts,
    election?: ElectionSettings,
  ) => SchedulerPart;
}

/** Members of `system:masters` may do everything, whatever the rules say (authorizerfactory.NewPrivilegedGroups). */
const privileged: Authorizer = {
  authorize: async ({ user }) => ({
    decision: user.groups?.includes("system:masters") ? "Allow" : "NoOpinion",
  }),
};

/** A cluster of the labs' references. */
export const referenceParts: ClusterParts = {
  etcd: (config) => new LeaseStore(config),
  scheduler: (capabilities, parts, election) => new SchedulerProcess(capabilities, parts, election),
  buildHandlerChain,
  routeTo,
  authenticator: newAuthenticator({ tokens: new Map(), anonymous: false }),
  authorizer: (resolver) => new UnionAuthorizer(privileged, new RBACAuthorizer(resolver)),
  admission: newAdmissionChain,
  customResources: referenceCustomResources,
  flowController: (config) => new FlowController(config),
  storage: (config) => (storage, resource) => {
    const cacher = new Cacher(storage, { ...config, ...resource });
    void cacher.run();
    return cacher;
  },
  ...controllerTools,
  leaderElector: (config) => new LeaderElector(config),
  syncDeployment,
  ...autoscalingParts,
  NodeLifecycle,
  newKubelet,
  images: (registry) => new Images(registry),
  containerRuntime: (parts) => new ContainerRuntime(parts),
  networkRuntime: (plugins, cache) => new NetworkRuntime(plugins, cache),
  networkPlugin: (network, addresses) => new Bridge(network, new HostLocal(addresses)),
  csiController: (cloud) => new ControllerServer(cloud),
  csiNode: (mounter, node) => new NodeServer(mounter, node),
  reconcileVolume,
  syncRoutes,
  dns: dnsParts,
  WebServer: Server,
  syncFirewall: syncNode,
  proxier: (node, table) => new Proxier(node, table),
  balancer: (clock, random) => new Balancer(clock, random),
};
