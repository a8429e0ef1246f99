import type { FieldError, KubernetesObject } from "@reconcile/api";
import type { ResourceDefinition, Subresource } from "@/labs/world/apiserver/resources/definitions";
import { metadataFields } from "@/labs/world/apiserver/selection";
import { keepStatus, type ResourceStrategy, type WithSpec } from "@/labs/world/apiserver/strategy";
import { age, name, type Column } from "@/cluster/basics/printers/columns";
import { validateObjectMeta, type NameRule } from "./validation/object-meta";

type Hooks<T extends KubernetesObject> = Omit<
  ResourceStrategy<T>,
  "resource" | "kind" | "version" | "namespaced" | "fieldsOf" | "validateMetadata" | "forStatus"
>;

/**
 * Everything that is special about one built-in kind. `validate` runs on create and update, but not
 * for the status subresource. `applyDefaults` runs several times for one request, so it must be idempotent.
 */
export interface KindOptions<T extends KubernetesObject> extends Hooks<T> {
  /** The core group if absent. */
  readonly group?: string;
  /** `v1` if absent. */
  readonly version?: string;
  readonly kind: string;
  /** The plural. */
  readonly resource: string;
  /** True if absent. */
  readonly namespaced?: boolean;
  /** With `status`, a create empties the status and an update keeps it, before the `prepareFor…` hooks run. */
  readonly subresources?: readonly Subresource[];
  /** For a kind whose objects are created with their status, as nodes are. */
  readonly keepsStatusOnCreate?: boolean;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  /** Name and Age if absent. */
  readonly columns?: readonly Column[];
  /** What field selectors may ask for, besides name and namespace. */
  readonly selectableFields?: Readonly<
    Record<string, (object: T) => string | number | boolean | undefined>
  >;
  /** A DNS subdomain if absent. */
  readonly validateName?: NameRule;
  validateStatusUpdate?(object: T, old: T): readonly FieldError[];
  /** More subresources that change a part of the object, each with the hooks in which it differs. */
  readonly views?: Readonly<Record<string, Hooks<T>>>;
  /** Warning headers for a valid create (`old` is undefined) or update. */
  warnings?(object: T, old: T | undefined): readonly string[];
  /** A warning header for every request. */
  readonly deprecation?: string;
  /** False for a kind that is rarely used: its lists and watches go to etcd, and it costs nothing at boot. */
  readonly watchCache?: boolean;
}

/** A built-in kind, as the cluster's API server serves it. */
export interface ServedKind
  extends
    ResourceDefinition,
    Pick<KindOptions<WithSpec>, "shortNames" | "categories" | "warnings" | "deprecation"> {
  readonly columns: readonly Column[];
  readonly watchCache: boolean;
  /** Nothing in the cluster acts on it. */
  readonly isOnlyStored?: boolean;
  /** Most clusters have no such objects, so nothing watches it at boot. */
  readonly isRarelyUsed?: boolean;
}

/** The `desiredState` of a kind that has a spec but no `metadata.generation`. */
export const noGeneration = (): undefined => undefined;

export function defineKind<T extends KubernetesObject>(options: KindOptions<T>): ServedKind {
  const {
    group = "",
    version = "v1",
    kind,
    resource,
    namespaced = true,
    subresources = [],
    keepsStatusOnCreate = false,
    shortNames,
    categories,
    columns = [name, age],
    selectableFields,
    validateName,
    validateStatusUpdate,
    views,
    warnings,
    deprecation,
    watchCache = true,
    ...hooks
  } = options as unknown as KindOptions<WithSpec>;
  const hasStatus = subresources.includes("status");
  const strategy: ResourceStrategy<WithSpec> = {
    ...hooks,
    resource: { group, resource },
    kind: { group, kind },
    version,
    namespaced,
    prepareForCreate(object) {
      if (!namespaced) delete object.metadata?.namespace;
      if (hasStatus && !keepsStatusOnCreate) object.status = {};
      hooks.prepareForCreate?.(object);
    },
    prepareForUpdate(object, old) {
      // The cluster's own controllers are not decoded, and leave these behind empty.
      for (const list of ["finalizers", "ownerReferences"] as const)
        if (object.metadata?.[list]?.length === 0) delete object.metadata[list];
      hooks.applyDefaults?.(object);
      if (hasStatus) keepStatus(object, old);
      hooks.prepareForUpdate?.(object, old);
    },
    validateMetadata: (object) => validateObjectMeta(object.metadata, validateName),
    fieldsOf: selectableFields ? fieldsOf(selectableFields) : metadataFields,
    // Status updates are most of all writes, and cannot change what the other hooks look at.
    forStatus: {
      applyDefaults: undefined,
      desiredState: noGeneration,
      allowCreateOnUpdate: false,
      validateMetadata: () => [],
      validate: undefined,
      validateUpdate: validateStatusUpdate,
    },
  };

  return {
    strategy,
    subresources,
    views,
    shortNames,
    categories,
    columns,
    warnings,
    deprecation,
    watchCache,
  };
}

/** Remembers its answers, because every watcher asks about every change. */
function fieldsOf(
  selectable: NonNullable<KindOptions<WithSpec>["selectableFields"]>,
): (object: WithSpec) => Record<string, string> {
  const known = new WeakMap<WithSpec, Record<string, string>>();
  const readers = Object.entries(selectable);
  return (object) => {
    let fields = known.get(object);
    if (fields) return fields;
    known.set(object, (fields = metadataFields(object)));
    for (const [path, read] of readers) fields[path] = String(read(object) ?? "");
    return fields;
  };
}
