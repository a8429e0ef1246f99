import { StatusError, type KubernetesObject, type OwnerReference } from "@reconcile/api";
import type { ApiClient, ResourceClient } from "./apiserver/client";
import { foregroundFinalizer, orphanFinalizer } from "./apiserver/deletion";
import type { ObjectStore } from "./apiserver/object-store";
import type { ResourceDefinition } from "./apiserver/resources/definitions";
import { StoredObjects } from "./apiserver/stored-objects";

export interface Item {
  readonly object: KubernetesObject;
  readonly client: Pick<ResourceClient<KubernetesObject>, "get" | "patch" | "delete">;
}

const merge = "application/merge-patch+json";

/**
 * Deletes what has lost its owners, and does for deleted owners what their finalizers say: pkg/controller/garbagecollector, without its graph.
 * Owners are known by their uid; one in another namespace counts as absent.
 */
export class GarbageCollector {
  readonly #client: ApiClient;
  readonly #store: ObjectStore;
  readonly #objects: StoredObjects;
  readonly #resources: readonly ResourceDefinition[];

  constructor(client: ApiClient, store: ObjectStore, resources: readonly ResourceDefinition[]) {
    this.#client = client;
    this.#store = store;
    this.#objects = new StoredObjects(store);
    this.#resources = resources;
  }

  /** Looks at everything, again and again until nothing is left to do. */
  async collect(): Promise<void> {
    let seen: number;
    do {
      seen = this.#store.revision;
      if (this.#mayHaveWork()) await sweep(this.#items());
    } while (this.#store.revision !== seen);
  }

  /** False if no object waits for a finalizer and every owner exists, which is the usual case. */
  #mayHaveWork(): boolean {
    const all = this.#resources.flatMap(({ strategy: { resource } }) =>
      this.#objects.of(resource.resource, resource.group),
    );
    const byUid = new Map<string | undefined, KubernetesObject>();
    for (const object of all) byUid.set(object.metadata?.uid, object);
    return all.some(
      (object) =>
        finalizersOf(object).length > 0 ||
        object.metadata?.ownerReferences?.some(({ uid }) => !canOwn(byUid.get(uid), object)),
    );
  }

  #items(): Item[] {
    return this.#resources.flatMap(({ strategy: { resource, version, namespaced } }) =>
      this.#objects.of(resource.resource, resource.group).map((object) => {
        const namespace = namespaced ? object.metadata?.namespace : undefined;
        return { object, client: this.#client.resource({ ...resource, version }, namespace) };
      }),
    );
  }
}

type Confirm = (item: Item) => Promise<boolean>;

/** One pass over all objects. @param confirm asked before an object is treated as having lost an owner, for callers that read from caches */
export async function sweep(items: readonly Item[], confirm?: Confirm): Promise<void> {
  const byUid = new Map(items.map((item) => [item.object.metadata?.uid, item]));
  for (const item of items) {
    try {
      if (finalizersOf(item.object).includes(orphanFinalizer)) await orphan(item, items);
      else if (isWaiting(item.object)) await letGo(item, items);
      await deleteUnowned(item, byUid, confirm);
    } catch (error) {
      // Somebody was faster, or does not allow it: the next look shows how things are then.
      if (!(error instanceof StatusError)) throw error;
    }
  }
}

async function deleteUnowned(
  { object, client }: Item,
  byUid: ReadonlyMap<string | undefined, Item>,
  confirm: Confirm | undefined,
): Promise<void> {
  const { name = "", uid, deletionTimestamp, ownerReferences = [] } = object.metadata ?? {};
  if (ownerReferences.length === 0 || deletionTimestamp !== undefined) return;
  const owners = ownerReferences.map((reference) => {
    const owner = byUid.get(reference.uid)?.object;
    return { reference, owner: canOwn(owner, object) ? owner : undefined };
  });
  const kept = owners.filter(({ owner }) => owner !== undefined && !isWaiting(owner));
  if (kept.length === owners.length) return;
  if (confirm && !(await confirm({ object, client }))) return;
  if (kept.length > 0) {
    return void (await setOwners(
      { object, client },
      kept.map(({ reference }) => reference),
    ));
  }
  // Who waits for this object waits for what it owns, too.
  const foreground = owners.some(({ owner }) => owner !== undefined);
  await client.delete(name, {
    propagationPolicy: foreground ? "Foreground" : "Background",
    ...(uid === undefined ? {} : { preconditions: { uid } }),
  });
}

/** Whether the owner exists, either without a namespace or in the dependent's. */
function canOwn(owner: KubernetesObject | undefined, { metadata }: KubernetesObject): boolean {
  const namespace = metadata?.namespace;
  return owner !== undefined && (owner.metadata?.namespace ?? namespace) === namespace;
}

const finalizersOf = ({ metadata }: KubernetesObject): string[] =>
  metadata?.deletionTimestamp === undefined ? [] : (metadata.finalizers ?? []);

/** It is being deleted, and its dependents go first. */
const isWaiting = (object: KubernetesObject): boolean =>
  finalizersOf(object).includes(foregroundFinalizer);

const dependentsOf = ({ object }: Item, items: readonly Item[]): Item[] =>
  items.filter((item) =>
    item.object.metadata?.ownerReferences?.some(({ uid }) => uid === object.metadata?.uid),
  );

/** The dependents forget their owner, who may go then. */
async function orphan(owner: Item, items: readonly Item[]): Promise<void> {
  for (const dependent of dependentsOf(owner, items)) {
    const others = dependent.object.metadata?.ownerReferences?.filter(
      ({ uid }) => uid !== owner.object.metadata?.uid,
    );
    await setOwners(dependent, others ?? []);
  }
  await removeFinalizer(owner, orphanFinalizer);
}

/** An owner may go once no dependent is left that it has to wait for. */
async function letGo(owner: Item, items: readonly Item[]): Promise<void> {
  const blocking = dependentsOf(owner, items).some(({ object }) =>
    object.metadata?.ownerReferences?.some(
      ({ uid, blockOwnerDeletion }) => uid === owner.object.metadata?.uid && blockOwnerDeletion,
    ),
  );
  if (!blocking) await removeFinalizer(owner, foregroundFinalizer);
}

function setOwners({ object, client }: Item, ownerReferences: OwnerReference[]) {
  return client.patch(object.metadata?.name ?? "", merge, { metadata: { ownerReferences } });
}

function removeFinalizer({ object, client }: Item, finalizer: string) {
  const { name = "", resourceVersion, finalizers = [] } = object.metadata ?? {};
  const others = finalizers.filter((one) => one !== finalizer);
  return client.patch(name, merge, { metadata: { resourceVersion, finalizers: others } });
}
