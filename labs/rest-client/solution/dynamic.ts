import type {
  DynamicInterface,
  GroupVersionResource,
  KubernetesObject,
  NamespaceableResourceInterface,
  RequestRateLimiter,
  ResourceInterface,
} from "@reconcile/api";
import { RESTClient, type Config } from "./rest_client";
import { ResourceClient } from "./resource_client";

/**
 * A client for any resource of any group (client-go's dynamic/simple.go). All of its requests share
 * one rate limiter.
 */
export class DynamicClient implements DynamicInterface {
  readonly #config: Config;
  #limiter: RequestRateLimiter | undefined;

  constructor(config: Config) {
    this.#config = config;
    this.#limiter = config.rateLimiter;
  }

  resource({
    group,
    version,
    resource,
  }: GroupVersionResource): NamespaceableResourceInterface<KubernetesObject> {
    const client = new RESTClient(
      this.#limiter ? { ...this.#config, rateLimiter: this.#limiter } : this.#config,
      group,
      version,
    );
    this.#limiter ??= client.rateLimiter;
    return new DynamicResource(client, resource);
  }
}

class DynamicResource
  extends ResourceClient<KubernetesObject>
  implements NamespaceableResourceInterface<KubernetesObject>
{
  readonly #restClient: RESTClient;
  readonly #resourceName: string;

  constructor(client: RESTClient, resource: string) {
    super(client, resource, undefined);
    this.#restClient = client;
    this.#resourceName = resource;
  }

  namespace(namespace: string): ResourceInterface<KubernetesObject> {
    return new ResourceClient<KubernetesObject>(this.#restClient, this.#resourceName, namespace);
  }
}
