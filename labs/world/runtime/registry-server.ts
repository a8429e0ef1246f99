import {
  RpcError,
  rpcCodeOf,
  type AsyncComponent,
  type Capabilities,
  type HttpRequest,
  type HttpResponse,
  type ImageConfig,
  type ImageManifest,
  type Json,
  type Registry,
  type TarEntry,
} from "@reconcile/api";
import { HttpClient } from "../http/client";
import { HttpServer } from "../http/server";
import type { ImageRegistry } from "./image-registry";

/** Registries as one process, which speaks the HTTP API of opencontainers/distribution-spec as far as a pull needs it. */
export class RegistryServer implements AsyncComponent {
  readonly #registry: ImageRegistry;
  readonly #http: HttpServer;

  constructor(capabilities: Capabilities, registry: ImageRegistry) {
    this.#registry = registry;
    this.#http = new HttpServer(capabilities, (request) => this.#serve(request));
  }

  start(): void {}

  onMessage(from: string, message: Json): void {
    this.#http.onMessage(from, message);
  }

  async #serve({ url, headers = {} }: HttpRequest): Promise<HttpResponse> {
    const [, name = "", kind, reference = ""] =
      /^\/v2\/(.+)\/(manifests|blobs)\/([^/]+)$/.exec(url) ?? [];
    const repository = `${headers.host}/${name}`;
    try {
      if (kind === "manifests") return json(await this.#registry.manifest(repository, reference));
      return json(this.#registry.blob(reference));
    } catch (error) {
      if (rpcCodeOf(error) !== "NOT_FOUND") throw error;
      return { status: 404, headers: {}, body: "" };
    }
  }
}

/** A runtime's way to all registries. Hand every message that its process gets to {@link onMessage}. */
export class RemoteRegistry implements Registry {
  readonly #http: HttpClient;

  constructor(capabilities: Pick<Capabilities, "clock" | "net" | "random">, server = "registry") {
    this.#http = new HttpClient(capabilities, server);
  }

  onMessage(from: string, message: Json): boolean {
    return this.#http.onMessage(from, message);
  }

  manifest(repository: string, tagOrDigest: string): Promise<ImageManifest> {
    return this.#get(repository, `manifests/${tagOrDigest}`);
  }

  config(repository: string, digest: string): Promise<ImageConfig> {
    return this.#get(repository, `blobs/${digest}`);
  }

  layer(repository: string, digest: string): Promise<readonly TarEntry[]> {
    return this.#get(repository, `blobs/${digest}`);
  }

  async #get<T>(repository: string, what: string): Promise<T> {
    const slash = repository.indexOf("/");
    const host = repository.slice(0, slash);
    const name = repository.slice(slash + 1);
    const url = `/v2/${name}/${what}`;
    const { status, body } = await this.#http.roundTrip({ method: "GET", url, headers: { host } });
    if (status !== 200) throw new RpcError("NOT_FOUND", `${host}${url}: not found`);
    return JSON.parse(String(body)) as T;
  }
}

const json = (body: unknown): HttpResponse => ({
  status: 200,
  headers: { "content-type": "application/json" },
  body: JSON.stringify(body),
});
