// The clients of client-go (rest, dynamic, discovery, and the generated clientset) as interfaces.
import type { APIGroupList, APIResource, APIResourceList } from "./kubernetes/discovery";
import type {
  GroupVersionKind,
  GroupVersionResource,
  KubernetesObject,
  List,
} from "./kubernetes/meta";
import type {
  CreateOptions,
  DeleteOptions,
  GetOptions,
  ListOptions,
  PatchOptions,
  UpdateOptions,
} from "./kubernetes/options";
import type { Watch } from "./machinery";

/** Limits the rate of all of a client's requests (util/flowcontrol.RateLimiter). */
export interface RequestRateLimiter {
  /** Takes a token if there is one now. */
  tryAccept(): boolean;
  /** Resolves when the caller may send. Callers are served in arrival order. */
  wait(): Promise<void>;
  /** Tokens added per second. */
  qps(): number;
}

/** A patch format, named by the `Content-Type` of the PATCH request. */
export type PatchType =
  | "application/json-patch+json"
  | "application/merge-patch+json"
  | "application/strategic-merge-patch+json"
  | "application/apply-patch+yaml";

/**
 * A request builder. Every method returns the same request, so calls can be chained. The first
 * invalid call is recorded as an error, which `do` or `watch` rejects with.
 */
export interface RESTRequest {
  /** Adds the namespace to the path. For a list, `""` means all namespaces. */
  namespace(namespace: string): this;
  /** `"pods"`: the plural name, in lower case. */
  resource(resource: string): this;
  name(name: string): this;
  /** Sets the subresource, such as `"status"`, `"scale"` or `"log"`. */
  subResource(...segments: string[]): this;
  /** Adds segments at the end of the path. */
  suffix(...segments: string[]): this;
  /** Replaces the path's prefix: `absPath("/apis")`. */
  absPath(...segments: string[]): this;
  /** Adds a query parameter; one name may be added several times. */
  param(name: string, value: string): this;
  /** Adds options as query parameters, and leaves out what is not set. */
  versionedParams(options: object): this;
  setHeader(name: string, value: string): this;
  /** The object to send, as JSON. */
  body(object: unknown): this;
  /** The maximum number of retries. Defaults to 10. */
  maxRetries(count: number): this;
  /** Path and query, as they will be sent. */
  url(): string;
  /**
   * Sends the request, retrying if the server asks for it, and resolves to the returned object.
   * Rejects with a `StatusError`, an error from building the request, or a connection error.
   */
  do<T>(): Promise<T>;
  /**
   * Sends the request as a watch, and resolves when the stream has started. Watches bypass the
   * client's rate limiter.
   */
  watch<T>(): Promise<Watch<T>>;
}

/** A client of one version of one API group (rest.Interface). */
export interface RESTInterface {
  get(): RESTRequest;
  post(): RESTRequest;
  put(): RESTRequest;
  patch(type: PatchType): RESTRequest;
  delete(): RESTRequest;
}

/**
 * A client for one resource, in one namespace if the resource is namespaced. Both generated and
 * dynamic clients implement it.
 */
export interface ResourceInterface<T extends KubernetesObject> {
  create(object: T, options?: CreateOptions): Promise<T>;
  /** Replaces the object. If its `resourceVersion` is not the stored one's, it rejects with a conflict. */
  update(object: T, options?: UpdateOptions): Promise<T>;
  /** Replaces the object's status, and nothing else. */
  updateStatus(object: T, options?: UpdateOptions): Promise<T>;
  delete(name: string, options?: DeleteOptions): Promise<void>;
  deleteCollection(options: DeleteOptions, listOptions: ListOptions): Promise<void>;
  get(name: string, options?: GetOptions): Promise<T>;
  list(options: ListOptions): Promise<List<T>>;
  watch(options: ListOptions): Promise<Watch<T>>;
  patch(
    name: string,
    type: PatchType,
    data: unknown,
    options?: PatchOptions,
    ...subresources: string[]
  ): Promise<T>;
}

/** A resource client without a namespace. Its lists and watches cover all namespaces. */
export interface NamespaceableResourceInterface<
  T extends KubernetesObject,
> extends ResourceInterface<T> {
  namespace(namespace: string): ResourceInterface<T>;
}

/** A client for any resource in any group, selected by name (dynamic.Interface). */
export interface DynamicInterface {
  resource(resource: GroupVersionResource): NamespaceableResourceInterface<KubernetesObject>;
}

/** Discovers the groups and resources that a server serves. */
export interface DiscoveryInterface {
  /** The groups with their versions, including the core group (`""`). */
  serverGroups(): Promise<APIGroupList>;
  /** The resources of one version of a group: `"v1"`, `"apps/v1"`. */
  serverResourcesForGroupVersion(groupVersion: string): Promise<APIResourceList>;
  /** Finds the resource for a kind. Rejects with a `NoKindMatchError` if there is none. */
  restMapping(kind: GroupVersionKind): Promise<RESTMapping>;
}

/** The resource that serves a kind. */
export interface RESTMapping {
  readonly resource: GroupVersionResource;
  readonly groupVersionKind: GroupVersionKind;
  /** Whether the resource is namespaced. */
  readonly namespaced: boolean;
  readonly apiResource: APIResource;
}
