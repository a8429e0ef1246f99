import type {
  Clock,
  GroupVersionKind,
  GroupVersionResource,
  KubernetesObject,
  Log,
  Namespace,
  RoundTripper,
  WebhookClientConfig,
} from "@reconcile/api";

export interface NamespaceLister {
  get(name: string): Namespace | undefined;
}

/** Looks up the versions of a resource, and converts objects between them. */
export interface ResourceVersions {
  /** Lists the versions in which the resource is served. The list may include the one passed in. */
  equivalentResourcesFor(
    resource: GroupVersionResource,
    subresource: string,
  ): readonly GroupVersionResource[];
  kindFor(resource: GroupVersionResource, subresource: string): GroupVersionKind | undefined;
  /** Converts the object to another kind, and returns a new object. */
  convert(object: KubernetesObject, kind: GroupVersionKind): KubernetesObject;
}

/** The settings of a webhook plugin. `C` is the type of its webhook configurations. */
export interface WebhookPluginConfig<C> {
  /** Returns the current webhook configurations, in no particular order. */
  configurations(): readonly C[];
  readonly namespaces: NamespaceLister;
  readonly versions: ResourceVersions;
  readonly clock: Clock;
  readonly log: Log;
  /** Returns a new uid for each call. */
  newUID(): string;
  /** Returns the connection to a webhook's server. */
  connect(client: WebhookClientConfig): RoundTripper;
}

/** Returns a webhook's full URL, and the path to use in a request to it. */
export function webhookAddress({ url, service }: WebhookClientConfig): {
  url: string;
  path: string;
} {
  if (url !== undefined) return { url, path: /^https?:\/\/[^/]*(\/.*)?$/.exec(url)?.[1] ?? "/" };
  const { namespace = "", name = "", path = "/", port = 443 } = service ?? {};
  return { url: `https://${name}.${namespace}.svc:${port}${path}`, path };
}
