import type {
  Deployment,
  Endpoints,
  EndpointSlice,
  Event,
  GroupVersionResource,
  HorizontalPodAutoscaler,
  Json,
  KubernetesObject,
  Lease,
  ListOptions,
  ListerWatcher,
  Namespace,
  Node,
  PeerCertificate,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ReplicaSet,
  ResourceInterface,
  Service,
  VolumeAttachment,
} from "@reconcile/api";

export interface DiscoveredResource extends GroupVersionResource {
  readonly kind: string;
  readonly namespaced: boolean;
}

/** A component's client for the API server. Pass every message that the process gets to {@link onMessage}. */
export interface ClusterClient {
  onMessage(from: string, message: Json): boolean;
  /** The same connection, for one of a process's controllers. A probe learns that its requests are that controller's. */
  for(controller: { readonly name: string }): ClusterClient;
  /** The same connection with another identity, such as a service account's. */
  as(peer: PeerCertificate): ClusterClient;
  pods(namespace: string): ResourceInterface<Pod>;
  namespaces(): ResourceInterface<Namespace>;
  nodes(): ResourceInterface<Node>;
  replicaSets(namespace: string): ResourceInterface<ReplicaSet>;
  deployments(namespace: string): ResourceInterface<Deployment>;
  horizontalPodAutoscalers(namespace: string): ResourceInterface<HorizontalPodAutoscaler>;
  events(namespace: string): ResourceInterface<Event>;
  services(namespace: string): ResourceInterface<Service>;
  endpoints(namespace: string): ResourceInterface<Endpoints>;
  endpointSlices(namespace: string): ResourceInterface<EndpointSlice>;
  claims(namespace: string): ResourceInterface<PersistentVolumeClaim>;
  volumes(): ResourceInterface<PersistentVolume>;
  volumeAttachments(): ResourceInterface<VolumeAttachment>;
  leases(namespace: string): ResourceInterface<Lease>;
  /** @param namespace `""` for all namespaces, and undefined for a cluster-scoped resource */
  resource<T extends KubernetesObject>(
    group: string,
    version: string,
    resource: string,
    namespace: string | undefined,
  ): ResourceInterface<T>;
  /** Every namespaced resource that can be deleted, according to discovery. */
  deletableNamespacedResources(): Promise<GroupVersionResource[]>;
  deletableResources(): Promise<DiscoveredResource[]>;
  /** Replaces a namespace's finalizers. */
  finalize(namespace: Namespace): Promise<void>;
  /** Deletes a pod if its disruption budget allows it. */
  evict(pod: Pod): Promise<void>;
  /** A token of the pod's service account that is bound to the pod. */
  createToken(pod: Pod, spec: { audiences: string[]; expirationSeconds?: number }): Promise<string>;
  /** Puts a pod on a node. */
  bind(pod: Pod, node: string): Promise<void>;
}

/** Lists and watches what the options select, besides what the caller asks for. */
export function selecting<T extends KubernetesObject>(
  client: ListerWatcher<T>,
  selection: Pick<ListOptions, "fieldSelector" | "labelSelector">,
): ListerWatcher<T> {
  return {
    list: (options) => client.list({ ...options, ...selection }),
    watch: (options) => client.watch({ ...options, ...selection }),
  };
}
