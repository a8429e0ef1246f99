import { StatusError } from "@reconcile/api";
import type {
  Binding,
  BodyStream,
  CreateOptions,
  DeleteOptions,
  Deployment,
  GetOptions,
  HttpRequest,
  HttpResponse,
  KubernetesObject,
  Lease,
  List,
  ListOptions,
  Node,
  PatchOptions,
  PatchType,
  PeerCertificate,
  Pod,
  ReplicaSet,
  ResourceInterface,
  RoundTripper,
  Scale,
  Service,
  Status,
  UpdateOptions,
  Watch,
  WatchEvent,
} from "@reconcile/api";
import { LineReader } from "../http/lines";

/** Where the objects of a resource are found: `{ group: "apps", resource: "deployments" }`. */
export interface ResourcePath {
  /** `""` if absent. */
  readonly group?: string;
  /** `"v1"` if absent. */
  readonly version?: string;
  readonly resource: string;
}

/** Typed clients of an API server, over whatever leads to it. */
export class ApiClient {
  readonly #roundTrip: RoundTripper;

  /** @param peer who is asking; without it one may do everything */
  constructor(roundTrip: RoundTripper, peer?: PeerCertificate) {
    this.#roundTrip = peer === undefined ? roundTrip : (request) => roundTrip({ ...request, peer });
  }

  /** @param namespace `""`: of all, to list and watch; undefined for what lives in none */
  resource<T extends KubernetesObject>(path: ResourcePath, namespace?: string): ResourceClient<T> {
    return new ResourceClient<T>(this.#roundTrip, path, namespace);
  }

  pods(namespace = "default"): ResourceClient<Pod> {
    return this.resource({ resource: "pods" }, namespace);
  }

  nodes(): ResourceClient<Node> {
    return this.resource({ resource: "nodes" });
  }

  services(namespace = "default"): ResourceClient<Service> {
    return this.resource({ resource: "services" }, namespace);
  }

  deployments(namespace = "default"): ResourceClient<Deployment> {
    return this.resource({ group: "apps", resource: "deployments" }, namespace);
  }

  replicaSets(namespace = "default"): ResourceClient<ReplicaSet> {
    return this.resource({ group: "apps", resource: "replicasets" }, namespace);
  }

  leases(namespace = "default"): ResourceClient<Lease> {
    return this.resource({ group: "coordination.k8s.io", resource: "leases" }, namespace);
  }

  /** Puts a pod on a node. */
  async bind({ metadata: { name = "", namespace = "default", uid } = {} }: Pod, node: string) {
    const binding: Binding = {
      metadata: { name, ...(uid === undefined ? {} : { uid }) },
      target: { kind: "Node", name: node },
    };
    await this.pods(namespace).createSubresource(name, "binding", binding);
  }
}

/** One resource, in one namespace if it has namespaces. */
export class ResourceClient<T extends KubernetesObject> implements ResourceInterface<T> {
  readonly #roundTrip: RoundTripper;
  readonly #path: string;

  constructor(
    roundTrip: RoundTripper,
    { group = "", version = "v1", resource }: ResourcePath,
    namespace: string | undefined,
  ) {
    this.#roundTrip = roundTrip;
    const api = group === "" ? `/api/${version}` : `/apis/${group}/${version}`;
    this.#path = namespace ? `${api}/namespaces/${namespace}/${resource}` : `${api}/${resource}`;
  }

  create(object: T, options: CreateOptions = {}): Promise<T> {
    return this.#ask("POST", "", options, object);
  }

  update(object: T, options: UpdateOptions = {}): Promise<T> {
    return this.#ask("PUT", nameOf(object), options, object);
  }

  updateStatus(object: T, options: UpdateOptions = {}): Promise<T> {
    return this.#ask("PUT", `${nameOf(object)}/status`, options, object);
  }

  getScale(name: string): Promise<Scale> {
    return this.#ask("GET", `${name}/scale`);
  }

  updateScale(name: string, scale: Scale): Promise<Scale> {
    return this.#ask("PUT", `${name}/scale`, {}, scale);
  }

  async createSubresource(name: string, subresource: string, object: object): Promise<void> {
    await this.#ask("POST", `${name}/${subresource}`, {}, object);
  }

  async delete(name: string, options: DeleteOptions = {}): Promise<void> {
    await this.#ask("DELETE", mustBeNamed(name), {}, options);
  }

  async deleteCollection(options: DeleteOptions, listOptions: ListOptions): Promise<void> {
    await this.#ask("DELETE", "", listOptions, options);
  }

  get(name: string, options: GetOptions = {}): Promise<T> {
    return this.#ask("GET", mustBeNamed(name), options);
  }

  list(options: ListOptions = {}): Promise<List<T>> {
    return this.#ask("GET", "", options);
  }

  async watch(options: ListOptions = {}): Promise<Watch<T>> {
    const response = await this.#send("GET", "", { ...options, watch: true });
    return new LineWatch<T>(bodyOf(response) as BodyStream);
  }

  patch(
    name: string,
    type: PatchType,
    data: unknown,
    options: PatchOptions = {},
    ...subresources: string[]
  ): Promise<T> {
    return this.#ask("PATCH", [mustBeNamed(name), ...subresources].join("/"), options, data, type);
  }

  async #ask<R>(
    method: string,
    path: string,
    options: object = {},
    body?: unknown,
    type?: string,
  ): Promise<R> {
    const response = await this.#send(method, path, options, body, type);
    return JSON.parse(bodyOf(response) as string) as R;
  }

  /** @param path relative to the resource's path */
  #send(
    method: string,
    path: string,
    options: object,
    body?: unknown,
    type?: string,
  ): Promise<HttpResponse> {
    const url = this.#path + (path && `/${path}`) + queryString(options);
    const headers = { "content-type": type ?? "application/json" };
    const request: HttpRequest =
      body === undefined
        ? { method, url, headers }
        : { method, url, headers, body: JSON.stringify(body) };
    return this.#roundTrip(request);
  }
}

/** Throws a StatusError if the request was refused. */
function bodyOf(response: HttpResponse): HttpResponse["body"] {
  if (response.status >= 400) throw new StatusError(JSON.parse(response.body as string) as Status);
  return response.body;
}

/** `?limit=5&watch=true`, or `""` if no option is set. A list becomes a repeated parameter. */
function queryString(options: object): string {
  let query = "";
  for (const name of Object.keys(options)) {
    const value = (options as Record<string, unknown>)[name];
    if (value === undefined || value === "") continue;
    for (const one of Array.isArray(value) ? value : [value])
      query += `${query === "" ? "?" : "&"}${name}=${encodeURIComponent(String(one))}`;
  }
  return query;
}

function nameOf({ metadata }: KubernetesObject): string {
  return mustBeNamed(metadata?.name ?? "");
}

/** An empty name would turn a request for one object into one for all of them. */
function mustBeNamed(name: string): string {
  // Types don't stop a student's run, and an empty list would name the whole collection.
  if (Array.isArray(name))
    throw new TypeError(`expected one name, but got the list ${JSON.stringify(name)}`);
  if (name === "") throw new Error("resource name may not be empty");
  return name;
}

/** A watch whose connection breaks just ends, as client-go's does. */
class LineWatch<T> implements Watch<T> {
  readonly #body: BodyStream;
  readonly #lines: LineReader;
  #stopped = false;

  constructor(body: BodyStream) {
    this.#body = body;
    this.#lines = new LineReader(body);
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    const line = await this.#lines.next().catch(() => undefined);
    return line === undefined || this.#stopped ? undefined : (JSON.parse(line) as WatchEvent<T>);
  }

  stop(): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#body.close();
  }
}
