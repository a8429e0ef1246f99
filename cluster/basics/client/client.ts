import type { ClusterClient, DiscoveredResource } from "./cluster-client";
import type { Caller, Probe } from "./probe";
import { HttpClient } from "@/labs/world/http/client";
import { CoreV1Client } from "@/labs/rest-client/solution/typed";
import { DiscoveryClient } from "@/labs/rest-client/solution/discovery";
import { ResourceClient } from "@/labs/rest-client/solution/resource_client";
import { RESTClient, type Config } from "@/labs/rest-client/solution/rest_client";
import type {
  Capabilities,
  Deployment,
  Endpoints,
  EndpointSlice,
  Event,
  GroupVersionResource,
  HorizontalPodAutoscaler,
  Json,
  KubernetesObject,
  Lease,
  Namespace,
  Node,
  PeerCertificate,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ReplicaSet,
  RoundTripper,
  Service,
  VolumeAttachment,
} from "@reconcile/api";

interface Probed extends Caller {
  readonly probe: Probe;
}

const writeMethod = /^(create|update|updateStatus|patch|apply|delete|deleteCollection)$/;

/** The rest-client lab's typed clients, on any transport. */
export class Clientset implements ClusterClient {
  readonly #config: Config;
  readonly #probed: Probed | undefined;

  constructor(config: Config, probed?: Probed) {
    this.#config = config;
    this.#probed = probed;
  }

  for({ name }: { readonly name: string }): ClusterClient {
    return this.#probed ? new Clientset(this.#config, { ...this.#probed, controller: name }) : this;
  }

  as(peer: PeerCertificate): ClusterClient {
    const roundTripper: RoundTripper = (request) => this.#config.roundTripper({ ...request, peer });
    return new Clientset({ ...this.#config, roundTripper }, this.#probed);
  }

  onMessage(_from: string, _message: Json): boolean {
    return false;
  }

  pods(namespace: string): ResourceClient<Pod> {
    return this.#withProbe((config) => new CoreV1Client(config).pods(namespace));
  }

  namespaces(): ResourceClient<Namespace> {
    return this.resource("", "v1", "namespaces", undefined);
  }

  nodes(): ResourceClient<Node> {
    return this.#withProbe((config) => new CoreV1Client(config).nodes());
  }

  replicaSets(namespace: string): ResourceClient<ReplicaSet> {
    return this.resource("apps", "v1", "replicasets", namespace);
  }

  deployments(namespace: string): ResourceClient<Deployment> {
    return this.resource("apps", "v1", "deployments", namespace);
  }

  horizontalPodAutoscalers(namespace: string): ResourceClient<HorizontalPodAutoscaler> {
    return this.resource("autoscaling", "v2", "horizontalpodautoscalers", namespace);
  }

  events(namespace: string): ResourceClient<Event> {
    // The event recorder reports events to the probe, so this client does not.
    return new ResourceClient<Event>(new RESTClient(this.#config, "", "v1"), "events", namespace);
  }

  services(namespace: string): ResourceClient<Service> {
    return this.resource("", "v1", "services", namespace);
  }

  endpoints(namespace: string): ResourceClient<Endpoints> {
    return this.resource("", "v1", "endpoints", namespace);
  }

  endpointSlices(namespace: string): ResourceClient<EndpointSlice> {
    return this.resource("discovery.k8s.io", "v1", "endpointslices", namespace);
  }

  claims(namespace: string): ResourceClient<PersistentVolumeClaim> {
    return this.resource("", "v1", "persistentvolumeclaims", namespace);
  }

  volumes(): ResourceClient<PersistentVolume> {
    return this.resource("", "v1", "persistentvolumes", undefined);
  }

  volumeAttachments(): ResourceClient<VolumeAttachment> {
    return this.resource("storage.k8s.io", "v1", "volumeattachments", undefined);
  }

  leases(namespace: string): ResourceClient<Lease> {
    return this.resource("coordination.k8s.io", "v1", "leases", namespace);
  }

  resource<T extends KubernetesObject>(
    group: string,
    version: string,
    resource: string,
    namespace: string | undefined,
  ): ResourceClient<T> {
    return this.#withProbe(
      (config) =>
        new ResourceClient<T>(new RESTClient(config, group, version), resource, namespace),
    );
  }

  async deletableNamespacedResources(): Promise<GroupVersionResource[]> {
    return (await this.deletableResources()).filter(({ namespaced }) => namespaced);
  }

  async deletableResources(): Promise<DiscoveredResource[]> {
    const client = new DiscoveryClient(this.#config);
    const found: DiscoveredResource[] = [];
    for (const { name: group, versions, preferredVersion = versions[0] } of (
      await client.serverGroups()
    ).groups) {
      if (preferredVersion === undefined) continue;
      const { groupVersion, version } = preferredVersion;
      for (const { name: resource, kind, namespaced, verbs } of (
        await client.serverResourcesForGroupVersion(groupVersion)
      ).resources) {
        if (!resource.includes("/") && verbs.includes("delete"))
          found.push({ group, version, resource, kind, namespaced });
      }
    }
    return found;
  }

  async finalize(namespace: Namespace): Promise<void> {
    await new RESTClient(this.#configFor(true), "", "v1")
      .put()
      .resource("namespaces")
      .name(namespace.metadata?.name ?? "")
      .subResource("finalize")
      .body(namespace)
      .do();
  }

  async evict(pod: Pod): Promise<void> {
    const { name = "", namespace = "" } = pod.metadata ?? {};
    await new RESTClient(this.#configFor(true), "", "v1")
      .post()
      .namespace(namespace)
      .resource("pods")
      .name(name)
      .subResource("eviction")
      .body({ apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace } })
      .do();
  }

  async createToken(pod: Pod, spec: object): Promise<string> {
    const { name, namespace = "", uid } = pod.metadata ?? {};
    const boundObjectRef = { apiVersion: "v1", kind: "Pod", name, uid };
    const { status } = await new RESTClient(this.#config, "", "v1")
      .post()
      .namespace(namespace)
      .resource("serviceaccounts")
      .name(pod.spec?.serviceAccountName ?? "default")
      .subResource("token")
      .body({
        apiVersion: "authentication.k8s.io/v1",
        kind: "TokenRequest",
        spec: { ...spec, boundObjectRef },
      })
      .do<{ status: { token: string } }>();
    return status.token;
  }

  async bind(pod: Pod, node: string): Promise<void> {
    const { name = "", namespace = "", uid } = pod.metadata ?? {};
    await new RESTClient(this.#configFor(true), "", "v1")
      .post()
      .namespace(namespace)
      .resource("pods")
      .name(name)
      .subResource("binding")
      .body({
        apiVersion: "v1",
        kind: "Binding",
        metadata: { name, namespace, ...(uid === undefined ? {} : { uid }) },
        target: { kind: "Node", name: node },
      })
      .do();
  }

  /** The configuration for one call. */
  #configFor(isWrite: boolean): Config {
    const config = this.#config;
    const probed = this.#probed;
    if (!probed) return config;
    return { ...config, roundTripper: probed.probe.request(probed, isWrite, config.roundTripper) };
  }

  /** With a probe, each get and each write uses a client of its own, which ties the request to its caller. */
  #withProbe<C extends object>(make: (config: Config) => C): C {
    if (!this.#probed) return make(this.#config);
    const get = (_: object, name: string) => {
      const isWrite = writeMethod.test(name);
      return (...args: unknown[]): unknown => {
        const client = make(isWrite || name === "get" ? this.#configFor(isWrite) : this.#config);
        return (client[name as keyof C] as (...args: unknown[]) => unknown)(...args);
      };
    };
    const isMethod = (client: C, name: string) => typeof client[name as keyof C] === "function";
    return new Proxy(make(this.#config), {
      get: (client, name: string) => (isMethod(client, name) ? get(client, name) : undefined),
    });
  }
}

/** How soon a component gives up on a request, and notices that its watch is dead, in ms. Shorter than upstream's, so that a run of a minute shows several failures. */
const timeouts = { timeout: 5_000, readIdleTimeout: 3_000, pingTimeout: 1_500 };

/** The typed clients on a connection to the simulated API server. */
export class RESTClusterClient extends Clientset {
  readonly #http: HttpClient;

  /** @param peer what the client certificate says */
  constructor(capabilities: Capabilities, peer: PeerCertificate, probe?: Probe) {
    const { clock, name } = capabilities;
    const http = new HttpClient(capabilities, "apiserver", timeouts);
    const roundTripper: RoundTripper = (request) => http.roundTrip({ peer, ...request });
    // A `qps` of -1 turns off the client's rate limit. The API server's handler chain limits the components instead.
    super({ roundTripper, clock, qps: -1 }, probe && { probe, clock, process: name });
    this.#http = http;
  }

  override onMessage(from: string, message: Json): boolean {
    return this.#http.onMessage(from, message);
  }
}
