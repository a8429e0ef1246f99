import {
  deepEqual,
  getControllerOf,
  labelSelectorAsSelector,
  metaNamespaceKeyFunc,
  newControllerRef,
  statusCause,
  type GroupVersionKind,
  type KubernetesObject,
  type LabelSelector,
  type Pod,
  type PodTemplateSpec,
  type Selector,
} from "@reconcile/api";
import { changePods } from "@/labs/ownership/solution/expectations";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { onChange } from "@/cluster/basics/client/on-change";
import { messageOf } from "@/lib/contract/message-of";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import { claim, controllerKey, type Owner } from "./controller-ref-manager";
import { Expectations } from "./expectations";
import {
  ignoreNotFound,
  isTerminating,
  nameOf,
  namespaceOf,
  uidOf,
  watched,
  type Watched,
} from "@/cluster/basics/objects/objects";

/** At most this many pods are created or deleted in one sync (replica_set.go's BurstReplicas). */
export const burst = 500;

export interface Workload extends KubernetesObject {
  spec?: { selector?: object };
  status?: object;
}

/** What the controllers of all kinds that own pods share: adoption and release, expectations, and creating and deleting pods. */
export abstract class PodOwnerController<T extends Workload> extends Controller {
  protected readonly owners: Watched<T>;
  protected readonly pods: Watched<Pod>;
  protected readonly record: RecordEvent;
  readonly #kind: GroupVersionKind;
  readonly #expectations: Expectations;

  /** @param component the source of its events */
  constructor(
    context: ControllerContext,
    client: ClusterClient,
    kind: GroupVersionKind,
    component = `${kind.kind.toLowerCase()}-controller`,
  ) {
    super(context);
    this.#kind = kind;
    this.#expectations = new Expectations(context.clock);
    this.record = context.parts.eventRecorder(client, context.clock, component);
    this.owners = watched(context.informers, client, kind.group, `${kind.kind.toLowerCase()}s`);
    this.pods = watched(context.informers, client, "", "pods");
    onChange(this.owners.informer, (owner, _old, isDeleted) => {
      if (isDeleted) this.#expectations.forget(metaNamespaceKeyFunc(owner));
      this.enqueue(owner);
    });
    onChange(this.pods.informer, (pod, old, isDeleted) => this.#onPod(pod, old, isDeleted));
  }

  /** @param isCurrent false while the cache still lacks pods that were created or deleted: don't create or delete more then */
  protected abstract sync(owner: T, pods: Pod[], isCurrent: boolean): Promise<void>;

  protected selectorOf({ spec }: T): Selector {
    return labelSelectorAsSelector(spec?.selector as LabelSelector | undefined);
  }

  /** Whether a pod with matching labels may belong to the owner. */
  protected mayOwn(_owner: T, _pod: Pod): boolean {
    return true;
  }

  protected async reconcile(key: string): Promise<void> {
    const owner = this.owners.informer.getIndexer().getByKey(key);
    if (owner === undefined) return;
    // Before the pods are read: one that arrived in between would be missing from them.
    const isCurrent = this.#expectations.satisfied(key);
    const selector = this.selectorOf(owner);
    const pods = await claim(
      this.asOwner(owner),
      this.pods,
      (pod) => selector.matches(pod.metadata?.labels) && this.mayOwn(owner, pod),
    );
    await this.sync(owner, pods, isCurrent);
  }

  protected asOwner(object: T): Owner<T> {
    return { object, kind: this.#kind, source: this.owners };
  }

  protected podFrom(owner: T, { metadata, spec }: PodTemplateSpec = {}): Pod {
    const { labels, annotations, finalizers } = metadata ?? {};
    return {
      metadata: {
        ...(labels && { labels }),
        ...(annotations && { annotations }),
        ...(finalizers && { finalizers }),
        generateName: `${nameOf(owner)}-`,
        ownerReferences: [newControllerRef(owner, this.#kind)],
      },
      ...(spec && { spec }),
    };
  }

  protected describe(action: "create" | "delete", _owner: T, pod: Pod, error?: string): string {
    if (error !== undefined) return `Error ${action.slice(0, -1)}ing: ${error}`;
    return `${action === "create" ? "Created" : "Deleted"} pod: ${nameOf(pod)}`;
  }

  /** Deletes and creates pods. Rejects with the first failure. */
  protected async changePods(
    owner: T,
    { create = [], remove = [] }: { create?: readonly Pod[]; remove?: readonly Pod[] },
  ): Promise<void> {
    const key = metaNamespaceKeyFunc(owner);
    if (create.length + remove.length === 0) return;
    const changes = { create: create.slice(0, burst), remove: remove.slice(0, burst) };
    await changePods(this.#expectations, key, changes, {
      create: (pod) => this.#create(key, owner, pod),
      delete: (pod) => this.#delete(key, owner, pod),
    });
  }

  /** Writes the status if it has changed. */
  protected async updateStatus(owner: T, status: T["status"]): Promise<void> {
    if (deepEqual(status, owner.status)) return;
    await this.owners
      .clientFor(owner)
      .updateStatus({ ...owner, status })
      .catch(ignoreNotFound);
  }

  /** @param delay in ms; nothing happens unless it is finite */
  protected syncAfter(owner: T, delay: number): void {
    if (delay < Infinity) this.queue.addAfter(metaNamespaceKeyFunc(owner), delay);
  }

  async #create(key: string, owner: T, pod: Pod): Promise<void> {
    try {
      const sentAt = this.context.clock.now();
      const created = await this.pods.clientFor(owner).create(pod);
      const message = this.describe("create", owner, created);
      this.record(owner, "Normal", "SuccessfulCreate", message, sentAt);
    } catch (error) {
      // This is no failure to retry, but no event will come either.
      if (statusCause(error, "NamespaceTerminating") !== undefined)
        return this.#expectations.creationObserved(key);
      const message = this.describe("create", owner, pod, messageOf(error));
      this.record(owner, "Warning", "FailedCreate", message);
      throw error;
    }
  }

  async #delete(key: string, owner: T, pod: Pod): Promise<void> {
    const sentAt = this.context.clock.now();
    await this.pods.clientFor(pod).delete(nameOf(pod));
    this.record(owner, "Normal", "SuccessfulDelete", this.describe("delete", owner, pod), sentAt);
    // If somebody else deleted it first, its event may have come before it was expected.
    const cached = this.pods.informer.getIndexer().get(pod);
    if (!cached || isTerminating(cached)) this.#expectations.deletionObserved(key, uidOf(pod));
  }

  #onPod(pod: Pod, old: Pod | undefined, isDeleted: boolean): void {
    const key = controllerKey(pod, this.#kind.kind);
    const oldKey = old && controllerKey(old, this.#kind.kind);
    if (oldKey !== undefined && oldKey !== key) this.queue.add(oldKey);
    if (key !== undefined) {
      if (old === undefined) this.#expectations.creationObserved(key);
      if (isDeleted || isTerminating(pod)) this.#expectations.deletionObserved(key, uidOf(pod));
      this.queue.add(key);
    } else if (isNewOrphan(pod, old)) {
      for (const owner of this.owners.informer.getIndexer().list()) {
        if (
          namespaceOf(owner) === namespaceOf(pod) &&
          this.selectorOf(owner).matches(pod.metadata?.labels)
        )
          this.enqueue(owner);
      }
    }
  }
}

/** Whether somebody may want to adopt it who didn't before. */
function isNewOrphan(pod: Pod, old: Pod | undefined): boolean {
  if (getControllerOf(pod) !== undefined) return false;
  return !old || !!getControllerOf(old) || !deepEqual(old.metadata?.labels, pod.metadata?.labels);
}
