import { isForbidden, isNotFound } from "@reconcile/api";
import type {
  APIGroup,
  APIGroupList,
  APIResourceList,
  DiscoveryInterface,
  GroupVersionKind,
  RESTMapping,
} from "@reconcile/api";
import { RESTClient, type Config } from "./rest_client";

/** Thrown if the server has no resource of the requested kind. */
export class NoKindMatchError extends Error {
  constructor({ group, version, kind }: GroupVersionKind) {
    super(`no matches for kind "${kind}" in version "${groupVersionOf(group, version)}"`);
    this.name = "NoKindMatchError";
  }
}

/**
 * Discovers the server's groups and resources (client-go's discovery/discovery_client.go). It sends
 * one request for each group version, which every server supports.
 */
export class DiscoveryClient implements DiscoveryInterface {
  readonly #client: RESTClient;

  constructor(config: Config) {
    this.#client = new RESTClient(config, "", "");
  }

  async serverGroups(): Promise<APIGroupList> {
    const legacy = await this.#optional<{ versions: string[] }>("/api");
    const named = await this.#optional<APIGroupList>("/apis");
    const versions = (legacy?.versions ?? []).map((version) => ({
      groupVersion: version,
      version,
    }));
    const core: APIGroup[] =
      versions[0] === undefined ? [] : [{ name: "", versions, preferredVersion: versions[0] }];
    return { kind: "APIGroupList", apiVersion: "v1", groups: [...core, ...(named?.groups ?? [])] };
  }

  serverResourcesForGroupVersion(groupVersion: string): Promise<APIResourceList> {
    const root = groupVersion.includes("/") ? "/apis" : "/api";
    return this.#client.get().absPath(root, groupVersion).do<APIResourceList>();
  }

  async restMapping(kind: GroupVersionKind): Promise<RESTMapping> {
    const { group, version } = kind;
    const { resources } = await this.serverResourcesForGroupVersion(groupVersionOf(group, version));
    // Skip subresources such as pods/status, because they can have the same kind as their parent.
    const found = resources.find(
      (resource) => resource.kind === kind.kind && !resource.name.includes("/"),
    );
    if (found === undefined) throw new NoKindMatchError(kind);
    return {
      resource: { group, version, resource: found.name },
      groupVersionKind: kind,
      namespaced: found.namespaced,
      apiResource: found,
    };
  }

  /**
   * Returns undefined after a 404 or 403, so that discovery still finds the other groups if one
   * list is missing or forbidden.
   */
  async #optional<T>(path: string): Promise<T | undefined> {
    try {
      return await this.#client.get().absPath(path).do<T>();
    } catch (error) {
      if (isNotFound(error) || isForbidden(error)) return undefined;
      throw error;
    }
  }
}

function groupVersionOf(group: string, version: string): string {
  return group === "" ? version : `${group}/${version}`;
}
