import type { FieldError, GroupKind, GroupResource, KubernetesObject } from "@reconcile/api";
import { metadataFields, type FieldsOf } from "./selection";

/** An object with the parts that most kinds have. */
export interface WithSpec extends KubernetesObject {
  spec?: object;
  status?: object;
}

/** The fields that the subresource `scale` shows, each like `.spec.replicas`. */
export interface ScalePaths {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string;
}

/** What is special about one resource: registry/rest/{create,update,delete}.go's strategies. All functions may change the object that they get. */
export interface ResourceStrategy<T extends KubernetesObject> {
  readonly resource: GroupResource;
  readonly kind: GroupKind;
  readonly version: string;
  readonly namespaced: boolean;
  /** False: an update has to say which version it replaces. */
  readonly allowUnconditionalUpdate?: boolean;
  /** True: an update of an object that does not exist creates it. */
  readonly allowCreateOnUpdate?: boolean;
  /** Fills in what a client may leave out. Called for every object that comes in. */
  applyDefaults?(object: T): void;
  /** Takes away what a client may not set. */
  prepareForCreate?(object: T): void;
  /** Keeps of the old object what this resource may not change. */
  prepareForUpdate?(object: T, old: T): void;
  /** The same for the sub-resource `status`, which changes nothing else unless told otherwise. */
  prepareForStatusUpdate?(object: T, old: T): void;
  /** Replaces the short check of names and owner references that labs get. */
  validateMetadata?(object: T): readonly FieldError[];
  validate?(object: T): readonly FieldError[];
  /** What is asked of new objects alone. */
  validateCreate?(object: T): readonly FieldError[];
  validateUpdate?(object: T, old: T): readonly FieldError[];
  /** Seconds that a deletion waits for somebody to end what the object stands for; undefined: it is removed at once. */
  gracePeriodSeconds?(object: T, asked: number | undefined): number | undefined;
  /** Called when the deletion of an object begins that is not removed at once. */
  prepareForDelete?(object: T): void;
  /** Whether something besides `metadata.finalizers` and the grace period keeps an object from being removed. */
  isHeld?(object: T): boolean;
  /** What `metadata.generation` counts the changes of: the spec unless told otherwise. An object that has none of it has no generation. */
  desiredState?(object: T): unknown;
  /** What field selectors may ask for, beside name and namespace. */
  fieldsOf?(object: T): Readonly<Record<string, string>>;
  /** Those of a Deployment if absent. */
  readonly scale?: ScalePaths;
  /** Overrides for the `status` subresource. */
  readonly forStatus?: Partial<ResourceStrategy<T>>;
}

/** What a storage has to know of its resource. */
export interface StoredResource<T> {
  /** What all of its keys begin with. */
  readonly resourcePrefix: string;
  readonly groupResource: GroupResource;
  readonly fieldsOf: FieldsOf<T>;
  /** Makes an empty object of its kind. */
  readonly newFunc: () => T;
}

export function storedResource<T extends KubernetesObject>(
  strategy: ResourceStrategy<T>,
): StoredResource<T> {
  const { kind, resource, fieldsOf = metadataFields } = strategy;
  return {
    resourcePrefix: prefixOf(resource),
    groupResource: resource,
    fieldsOf,
    newFunc: () => ({ kind: kind.kind, apiVersion: apiVersionOf(strategy) }) as T,
  };
}

/** What all keys of a resource begin with. */
export function prefixOf({ group, resource }: GroupResource): string {
  return `/registry/${group === "" ? "" : `${group}/`}${resource}/`;
}

/** `v1`, `apps/v1`. */
export function apiVersionOf({
  kind: { group },
  version,
}: Pick<ResourceStrategy<KubernetesObject>, "kind" | "version">): string {
  return group === "" ? version : `${group}/${version}`;
}

/** Of a resource that has a sub-resource for it: its status is not changed here. */
export function keepStatus<T extends WithSpec>(object: T, old: T): void {
  if (old.status === undefined) delete object.status;
  else object.status = old.status;
}

/** A status sub-resource may change nothing but the status. */
function keepAllButStatus<T extends WithSpec>(object: T, old: T): void {
  const { status } = object;
  keepAll(object, old);
  if (status === undefined) delete object.status;
  else object.status = status;
}

/** The same resource, seen through its status. */
export function statusOf<T extends WithSpec>(strategy: ResourceStrategy<T>): ResourceStrategy<T> {
  const { prepareForStatusUpdate = keepAllButStatus } = strategy;
  return {
    ...strategy,
    prepareForUpdate: prepareForStatusUpdate.bind(strategy),
    ...strategy.forStatus,
  };
}

/** Makes the new object the old one again, but for the version that the client has named. */
export function keepAll<T extends KubernetesObject>(object: T, old: T): void {
  const { metadata } = object;
  for (const key of Object.keys(object)) delete (object as Record<string, unknown>)[key];
  Object.assign(object, old, {
    metadata: { ...old.metadata, resourceVersion: metadata?.resourceVersion },
  });
}
