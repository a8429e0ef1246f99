import { StatusError } from "@reconcile/api";
import type {
  APIGroupList,
  APIResource,
  APIResourceList,
  HttpResponse,
  KubernetesObject,
  List,
  Status,
} from "@reconcile/api";
import { LineReader } from "@/labs/world/http/lines";
import { groupPath } from "@/cluster/kubernetes/apiserver/openapi/documents";
import type { Environment, Flags } from "./command";
import { duration } from "@/cluster/basics/duration";

export interface Resource extends APIResource {
  readonly group: string;
  readonly version: string;
}

export interface RequestOptions {
  readonly query?: Readonly<Record<string, string | undefined>>;
  readonly body?: unknown;
  /** A body that is sent as it is. */
  readonly text?: string | undefined;
  readonly contentType?: string;
  readonly accept?: string;
}

export interface DiscoveryCache {
  resources: readonly Resource[];
}

export const apiVersionOf = ({ group, version }: Resource) =>
  group ? `${group}/${version}` : version;

/** `deployment.apps` */
export const qualifiedKind = ({ kind, group }: Resource) =>
  `${kind.toLowerCase()}${group && `.${group}`}`;

export function pathOf(resource: Resource, namespace: string, name?: string): string {
  const scope =
    resource.namespaced && namespace ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  return `/${groupPath(resource)}${scope}/${resource.name}${name ? `/${encodeURIComponent(name).replaceAll("%3A", ":")}` : ""}`;
}

/** `po`, `pod`, `Pods` and `deployments.v1.apps` all name a resource. */
export function isNamed(resource: Resource, text: string): boolean {
  const [name = "", ...domain] = text.toLowerCase().split(".");
  const { group, version, kind, singularName, shortNames = [] } = resource;
  return (
    [resource.name, singularName, kind.toLowerCase(), ...shortNames].includes(name) &&
    ["", group, `${version}.${group}`].includes(domain.join("."))
  );
}

const maxRetries = 3;

/** kubectl's connection to the API server. It doesn't use the rest-client lab, so it keeps working when that part is broken. */
export class Api {
  readonly #environment: Environment;
  readonly #cache: DiscoveryCache;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #isVerbose: boolean;
  /** In ms. With 0, a request may take any time. */
  readonly #timeout: number;
  readonly #warnings = new Set<string>();

  constructor(environment: Environment, cache: DiscoveryCache, { flag, flags, has }: Flags) {
    this.#environment = environment;
    this.#cache = cache;
    this.#headers = {
      "user-agent": "kubectl",
      ...(has("as") && { "impersonate-user": flag("as") }),
      ...(has("as-group") && { "impersonate-group": flags("as-group").join(", ") }),
    };
    // As in real kubectl, `-v=6` and above print each request.
    this.#isVerbose = Number(flag("v")) >= 6;
    this.#timeout = duration(flag("request-timeout") ?? "0");
  }

  #withinTimeout(response: Promise<HttpResponse>): Promise<HttpResponse> {
    if (this.#timeout === 0) return response;
    const expiry = this.#environment.sleep(this.#timeout).then(() => {
      throw new Error(
        "Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)",
      );
    });
    return Promise.race([response, expiry]);
  }

  async send(
    method: string,
    path: string,
    options: RequestOptions = {},
  ): Promise<HttpResponse["body"]> {
    const { roundTrip, write, warn, now, sleep } = this.#environment;
    const {
      query = {},
      body,
      text: sent = body === undefined ? undefined : JSON.stringify(body),
      accept = "application/json",
      contentType = "application/json",
    } = options;
    const search = Object.entries(query)
      .flatMap(([name, value]) => (value ? `${name}=${encodeURIComponent(value)}` : []))
      .join("&");
    const url = search ? `${path}?${search}` : path;
    const headers = {
      accept,
      "content-type": contentType,
      ...this.#headers,
    };
    for (let retries = 0; ; retries++) {
      const start = now();
      const response = await this.#withinTimeout(
        roundTrip({
          method,
          url,
          headers,
          ...(sent !== undefined && { body: sent }),
        }),
      );
      const { warning = "", "retry-after": retryAfter } = response.headers;
      if (this.#isVerbose)
        write(`${method} ${url} ${response.status} in ${Math.round(now() - start)} milliseconds\n`);
      // A Warning header has the form `299 - "text"`. Each text is printed once.
      for (const [, text = ""] of warning.matchAll(/299 - ("(?:\\.|[^"\\])*")/g)) {
        if (!this.#warnings.has(text)) {
          this.#warnings.add(text);
          warn(`Warning: ${JSON.parse(text)}`);
        }
      }
      if (response.status < 300) return response.body;
      if (!retryAfter || retries === maxRetries) throw errorOf(response);
      await sleep(Number(retryAfter) * 1000);
    }
  }

  async json<T = KubernetesObject>(
    method: string,
    path: string,
    options?: RequestOptions,
  ): Promise<T> {
    return JSON.parse(String(await this.send(method, path, options))) as T;
  }

  async list<T extends KubernetesObject>(
    path: string,
    query: RequestOptions["query"] = {},
  ): Promise<T[]> {
    return (await this.json<List<T>>("GET", path, { query })).items;
  }

  async *lines(path: string, options?: RequestOptions): AsyncGenerator<string> {
    const body = await this.send("GET", path, options);
    if (typeof body === "string") return yield* body.split("\n").filter(Boolean);
    const reader = new LineReader(body);
    const close = (): void => body.close();
    if (this.#timeout > 0) void this.#environment.sleep(this.#timeout).then(close, close);
    try {
      for (let line = await reader.next(); line !== undefined; line = await reader.next())
        yield line;
    } finally {
      close();
    }
  }

  async discover(): Promise<readonly Resource[]> {
    const { groups } = await this.json<APIGroupList>("GET", "/apis");
    const versions = groups.flatMap(({ name, versions }) =>
      versions.map(({ version }) => ({ group: name, version })),
    );
    const lists = await Promise.all(
      [{ group: "", version: "v1" }, ...versions].map(async (one) => {
        const { resources } = await this.json<APIResourceList>("GET", `/${groupPath(one)}`);
        return resources
          .filter(({ name }) => !name.includes("/"))
          .map((resource) => ({ ...resource, ...one }));
      }),
    );
    return (this.#cache.resources = lists.flat());
  }

  /** Asks the server again only if nothing in the cache matches. */
  async resources(matches: (resource: Resource) => boolean): Promise<Resource[]> {
    return (
      this.#cache.resources.some(matches) ? this.#cache.resources : await this.discover()
    ).filter(matches);
  }

  async resource(name: string): Promise<Resource> {
    const [found] = await this.resources((one) => isNamed(one, name));
    if (!found) throw new Error(`the server doesn't have a resource type "${name}"`);
    return found;
  }
}

function errorOf({ status: code, body }: HttpResponse): StatusError {
  const text = String(body);
  return new StatusError(
    text.startsWith("{")
      ? (JSON.parse(text) as Status)
      : { status: "Failure", code, message: text.trim() },
  );
}
