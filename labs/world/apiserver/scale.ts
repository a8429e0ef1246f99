import { labelSelectorAsSelector, newConflict, optimisticLockErrorMsg } from "@reconcile/api";
import type {
  GetOptions,
  LabelSelector,
  PatchOptions,
  PatchType,
  RESTStorage,
  Scale,
  StorageContext,
  UpdateOptions,
} from "@reconcile/api";
import { applyPatch } from "./apply-patch";
import type { RegistryStore } from "./registry-store";
import { keepAll, type ResourceStrategy, type ScalePaths, type WithSpec } from "./strategy";

export const builtInScale: ScalePaths = {
  specReplicasPath: ".spec.replicas",
  statusReplicasPath: ".status.replicas",
  labelSelectorPath: ".spec.selector",
};

const namesIn = (path: string) => path.slice(1).split(".");

export const valueAt = (object: object, path: string): unknown =>
  namesIn(path).reduce<unknown>(
    (inner, name) => (inner as Record<string, unknown> | undefined)?.[name],
    object,
  );

/** An object that has only this value. */
export const nestedAt = (path: string, value: unknown) =>
  namesIn(path).reduceRight((inner, name) => ({ [name]: inner }), value) as object;

/** The same resource, of which only the number of replicas can be changed. */
export function scalableOf(strategy: ResourceStrategy<WithSpec>): ResourceStrategy<WithSpec> {
  // A custom resource counts its own generations. The storage below patches nothing else.
  if (strategy.scale) return strategy;
  return {
    ...strategy,
    prepareForUpdate(object: WithSpec & { spec?: { replicas?: number } }, old) {
      const replicas = object.spec?.replicas;
      keepAll(object, old);
      object.spec = { ...old.spec, ...(replicas === undefined ? {} : { replicas }) };
    },
  };
}

/** How many replicas there are and shall be, whatever the object is otherwise (registry/apps/deployment/storage/storage.go, ScaleREST). */
export class ScaleStorage implements RESTStorage<Scale> {
  readonly #objects: RegistryStore<WithSpec>;
  readonly #strategy: ResourceStrategy<WithSpec>;
  readonly #paths: ScalePaths;

  /** @param objects a view of the resource as {@link scalableOf} makes it; plugins of admission see the whole object */
  constructor(objects: RegistryStore<WithSpec>, strategy: ResourceStrategy<WithSpec>) {
    this.#objects = objects;
    this.#strategy = strategy;
    this.#paths = strategy.scale ?? builtInScale;
  }

  async get(context: StorageContext, name: string, options: GetOptions): Promise<Scale> {
    return scaleOf(await this.#objects.get(context, name, options), this.#paths);
  }

  async patch(
    context: StorageContext,
    name: string,
    type: PatchType,
    patch: unknown,
    options: PatchOptions,
  ): Promise<Scale> {
    // Without the current version, so that the update is conditional only if the patch names one.
    const current = { ...(await this.get(context, name, {})), metadata: {} };
    const patched = applyPatch(current, type, patch, this.#strategy.resource);
    return (await this.update(context, name, patched, options)).object;
  }

  async update(
    context: StorageContext,
    name: string,
    { metadata: { resourceVersion } = {}, spec }: Scale,
    options: UpdateOptions,
  ): Promise<{ object: Scale; created: boolean }> {
    const current = await this.#objects.get(context, name);
    if (resourceVersion && resourceVersion !== current.metadata?.resourceVersion)
      throw newConflict(this.#strategy.resource, name, optimisticLockErrorMsg);
    const patch = {
      ...(resourceVersion && { metadata: { resourceVersion } }),
      ...nestedAt(this.#paths.specReplicasPath, spec?.replicas ?? 0),
    };
    const object = await this.#objects.patch(
      context,
      name,
      "application/merge-patch+json",
      patch,
      options,
    );
    return { object: scaleOf(object, this.#paths), created: false };
  }
}

function selectorOf(object: WithSpec, path: string | undefined): string {
  const selector = path === undefined ? "" : (valueAt(object, path) ?? "");
  if (typeof selector === "string") return selector;
  const isPlain = object.kind === "ReplicationController";
  return labelSelectorAsSelector(
    (isPlain ? { matchLabels: selector } : selector) as LabelSelector,
  ).toString();
}

function scaleOf(object: WithSpec, paths: ScalePaths): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata ?? {};
  const selector = selectorOf(object, paths.labelSelectorPath);
  const replicasAt = (path: string) => (valueAt(object, path) ?? 0) as number;
  return {
    kind: "Scale",
    apiVersion: "autoscaling/v1",
    metadata: Object.fromEntries(
      Object.entries({ name, namespace, uid, resourceVersion, creationTimestamp }).filter(
        ([, value]) => value !== undefined,
      ),
    ),
    spec: { replicas: replicasAt(paths.specReplicasPath) },
    status: { replicas: replicasAt(paths.statusReplicasPath), ...(selector && { selector }) },
  };
}
