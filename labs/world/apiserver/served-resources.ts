import type { Namespace, Pod, RESTStorage, ServedResource, Storage } from "@reconcile/api";
import type { Admission } from "./admission";
import { BindingStorage } from "./binding";
import type { IdentitySource } from "./identity";
import { RegistryStore } from "./registry-store";
import type { ResourceDefinition, Subresource } from "./resources/definitions";
import { finalizeOf } from "./resources/namespaces";
import { ScaleStorage, scalableOf } from "./scale";
import {
  statusOf,
  storedResource,
  type ResourceStrategy,
  type StoredResource,
  type WithSpec,
} from "./strategy";

export interface ResourcesConfig {
  readonly resources: readonly ResourceDefinition[];
  /** Where the objects of a resource are kept. */
  readonly storageFor: (resource: StoredResource<WithSpec>) => Storage<WithSpec>;
  readonly admission: Admission;
  readonly identity: IdentitySource;
}

type Method = keyof RESTStorage;

/** Resources with their storage and their sub-resources, as an API server serves them. */
export function servedResources({ resources, ...config }: ResourcesConfig): ServedResource[] {
  return resources.flatMap(
    ({ strategy, subresources, views = {}, decorateStorage = (objects) => objects }) => {
      const objects = decorateStorage(config.storageFor(storedResource(strategy)));
      const registry = (view = strategy, subresource = ""): RegistryStore<WithSpec> =>
        new RegistryStore(objects, view, config.admission, config.identity, subresource);
      const { kind, version, namespaced, resource } = strategy;
      const served = {
        group: kind.group,
        version,
        kind: kind.kind,
        namespaced,
        resource: resource.resource,
        storage: kind.kind === "Namespace" ? onlyOneByOne(registry()) : registry(),
      };
      return [
        served,
        ...subresources.map((name) => ({
          ...served,
          ...(name === "binding" && { kind: "Binding" }),
          resource: `${resource.resource}/${name}`,
          storage: subresource(name, strategy, objects, registry, config),
        })),
        ...Object.entries(views).map(([name, view]) => ({
          ...served,
          resource: `${resource.resource}/${name}`,
          storage: only(registry({ ...strategy, ...view }, name), ["get", "update", "patch"]),
        })),
      ] as ServedResource[];
    },
  );
}

/** The same objects, of which not everything can be changed; they do not come and go here. */
function subresource(
  name: Subresource,
  strategy: ResourceStrategy<WithSpec>,
  objects: Storage<WithSpec>,
  registry: (view: ResourceStrategy<WithSpec>, subresource: string) => RegistryStore<WithSpec>,
  { admission, identity }: Pick<ResourcesConfig, "admission" | "identity">,
): unknown {
  switch (name) {
    case "status":
      return only(registry(statusOf(strategy), name), ["get", "update", "patch"]);
    case "scale":
      return new ScaleStorage(registry(scalableOf(strategy), name), strategy);
    case "finalize":
      return only(registry(finalizeOf(strategy as ResourceStrategy<Namespace>), name), ["update"]);
    case "binding":
      return new BindingStorage(objects as Storage<Pod>, admission, identity);
  }
}

/** All namespaces at once cannot be deleted. */
const onlyOneByOne = (store: RegistryStore<WithSpec>): RESTStorage =>
  only(store, ["get", "list", "watch", "create", "update", "patch", "delete"]);

/** What of a store a resource offers. */
function only(store: RegistryStore<WithSpec>, methods: readonly Method[]): RESTStorage {
  return Object.fromEntries(
    methods.map((method) => [method, (store[method] as (...args: never[]) => unknown).bind(store)]),
  );
}
