import { isForbidden, isNotFound } from "@reconcile/api";
import type {
  APIGroupList,
  APIResourceList,
  DiscoveryInterface,
  GroupVersionKind,
  RESTMapping,
} from "@reconcile/api";
import { RESTClient, type Config } from "./rest_client";

/** The server has no resource for this kind. */
export class NoKindMatchError extends Error {
  constructor({ group, version, kind }: GroupVersionKind) {
    super(`no matches for kind "${kind}" in version "${groupVersionOf(group, version)}"`);
    this.name = "NoKindMatchError";
  }
}

/**
 * Stage 6. Discovers the groups and resources that a server serves. `client.get().absPath(…)` can
 * request any path.
 */
export class DiscoveryClient implements DiscoveryInterface {
  readonly #client: RESTClient;

  constructor(config: Config) {
    this.#client = new RESTClient(config, "", "");
  }

  async serverGroups(): Promise<APIGroupList> {
    throw new Error("not written yet: DiscoveryClient.serverGroups");
  }

  async serverResourcesForGroupVersion(groupVersion: string): Promise<APIResourceList> {
    throw new Error("not written yet: DiscoveryClient.serverResourcesForGroupVersion");
  }

  async restMapping(kind: GroupVersionKind): Promise<RESTMapping> {
    throw new Error("not written yet: DiscoveryClient.restMapping");
  }
}

function groupVersionOf(group: string, version: string): string {
  return group === "" ? version : `${group}/${version}`;
}
