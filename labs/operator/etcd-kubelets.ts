import {
  StatusError,
  type Clock,
  type KubernetesObject,
  type PersistentVolumeClaim,
  type Pod,
} from "@reconcile/api";
import type { ApiClient } from "@/labs/world/apiserver/client";
import type { StoredObjects } from "@/labs/world/apiserver/stored-objects";

/** How long a kubelet waits before a pod's first start, and before each later one, in ms. */
const pace = { starts: 200, crashLoop: 1_000 };

/** The program in the pods. */
export interface Etcd {
  /** The names or images of the pods that do not start. */
  readonly stuck: ReadonlySet<string>;
  isRunning(podUid: string): boolean;
  /** Returns the reason if etcd exits at once. */
  start(pod: Pod, claimUid: string): string | undefined;
}

/** The kubelets, which start etcd in each scheduled pod and report the pod's status. */
export class EtcdKubelets {
  readonly #client: ApiClient;
  readonly #objects: StoredObjects;
  readonly #clock: Clock;
  readonly #etcd: Etcd;
  readonly #due = new Set<string>();

  constructor(client: ApiClient, objects: StoredObjects, clock: Clock, etcd: Etcd) {
    this.#client = client;
    this.#objects = objects;
    this.#clock = clock;
    this.#etcd = etcd;
  }

  /** Schedules the next start of a pod, unless it runs already or cannot start. */
  plan(pod: Pod): void {
    const next = this.#nextOf(pod);
    if (next === undefined || this.#due.has(next.step)) return;
    this.#due.add(next.step);
    this.#clock.setTimer(next.after, async () => {
      this.#due.delete(next.step);
      const now = this.#objects
        .of<Pod>("pods")
        .find(({ metadata }) => metadata?.uid === pod.metadata?.uid);
      const still = now && this.#nextOf(now);
      if (still?.step !== next.step) return;
      try {
        await still.act();
      } catch (error) {
        // Somebody was faster.
        if (!(error instanceof StatusError)) throw error;
      }
    });
  }

  #nextOf(pod: Pod) {
    const { name = "", namespace, uid = "", deletionTimestamp } = pod.metadata ?? {};
    if (deletionTimestamp !== undefined || !pod.spec?.nodeName || this.#etcd.isRunning(uid))
      return undefined;
    if (this.#isStuck(pod) || this.#claimOf(pod) === undefined) return undefined;
    const hasTried = pod.status?.phase === "Running";
    return {
      step: `start ${uid}`,
      after: hasTried ? pace.crashLoop : pace.starts,
      act: async () => {
        const refusal = this.#etcd.start(pod, this.#claimOf(pod) ?? "");
        const ready = { type: "Ready", status: refusal === undefined ? "True" : "False" };
        const status = { phase: "Running", message: refusal ?? null, conditions: [ready] };
        await this.#client
          .pods(namespace)
          .patch(name, "application/merge-patch+json", { status }, {}, "status");
        // A status that is the same is no change: nobody tells of it.
        if (refusal !== undefined) this.plan(this.#podOf(uid) ?? pod);
      },
    };
  }

  #podOf(uid: string): Pod | undefined {
    return withUid(this.#objects.of<Pod>("pods"), uid);
  }

  #isStuck({ metadata, spec }: Pod): boolean {
    const image = spec?.containers[0]?.image ?? "";
    return (
      this.#etcd.stuck.has(metadata?.name ?? "") ||
      [...this.#etcd.stuck].some((one) => image.endsWith(one))
    );
  }

  #claimOf(pod: Pod): string | undefined {
    return findClaim(pod, this.#objects.of<PersistentVolumeClaim>("persistentvolumeclaims"));
  }
}

/** Returns the uid of the claim that a pod uses, or undefined if that doesn't exist. */
export function findClaim(
  { spec }: Pod,
  claims: readonly PersistentVolumeClaim[],
): string | undefined {
  const wanted = spec?.volumes?.find((volume) => volume.persistentVolumeClaim);
  const claim = claims.find(
    ({ metadata }) => metadata?.name === wanted?.persistentVolumeClaim?.claimName,
  );
  return claim?.metadata?.uid;
}

export function withUid<T extends KubernetesObject>(
  objects: readonly T[],
  uid: string,
): T | undefined {
  for (let i = 0; i < objects.length; i++) if (objects[i]?.metadata?.uid === uid) return objects[i];
  return undefined;
}
