import {
  newControllerRef,
  RpcError,
  StatusError,
  type Capabilities,
  type Json,
  type KubernetesObject,
  type PersistentVolumeClaim,
  type Pod,
  type Service,
} from "@reconcile/api";
import type { ProcessHandle, Simulation } from "@/lib/sim";
import { customResource, standardResources } from "@/labs/world/apiserver/resources/definitions";
import { StoredObjects } from "@/labs/world/apiserver/stored-objects";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { RpcServer } from "@/labs/world/rpc/rpc";
import { World } from "@/labs/world/world";
import { EtcdKubelets } from "./etcd-kubelets";
import { EtcdServers } from "./etcd-servers";
import {
  etcdService,
  OperatorProcess,
  type OperatorHooks,
  type OperatorModules,
} from "./operator-process";
import { etcdClusterKind, type EtcdCluster } from "./starter/cluster";
import { memberName, newClaim, newPod, newService } from "./starter/manifests";

export const nodes = ["n1", "n2", "n3"];

export const etcdClusters = {
  group: "operator.etcd.io",
  version: "v1alpha1",
  resource: "etcdclusters",
  kind: "EtcdCluster",
};

/** The fewer kinds there are, the less there is to search for garbage. */
export const resources = [
  ...standardResources.filter(({ strategy }) =>
    ["services", "persistentvolumeclaims", "pods"].includes(strategy.resource.resource),
  ),
  customResource(etcdClusters, "status"),
];

const merge = "application/merge-patch+json";

/**
 * An operator at work: `apiserver` has the objects, `etcd` stands for all members in their pods, and `operator` is the student's code. They speak over the
 * simulated network, and each may crash.
 */
export class OperatorPlay {
  readonly world: World;
  readonly etcd: EtcdServers;
  readonly operator: ProcessHandle<OperatorProcess>;
  /** What the operator has changed, in order: `create pods db-0`, `memberRemove m2`. */
  readonly writes: string[] = [];
  /** Why passes failed, in order. */
  readonly errors: string[] = [];
  /** Why the last pass failed; undefined if it did not. */
  error: string | undefined;
  /** Decides which of the operator's requests fail, such as `create pods` or `snapshotSave`. */
  refuses: (request: string) => boolean = () => false;
  readonly #sim: Simulation;
  readonly #objects: StoredObjects;
  #passes = 0;
  #crash: ((write: string) => boolean) | undefined;
  #crashesAgain = false;
  #unanswered = "";

  /**
   * @param modules evaluated anew for each life of the operator
   * @param onPass called behind each pass
   */
  constructor(
    sim: Simulation,
    modules: () => OperatorModules,
    onPass = () => {},
    guard: OperatorHooks["guard"] = (client) => client,
  ) {
    this.#sim = sim;
    let placed = 0;
    this.world = new World(sim, {
      resources,
      collectsGarbage: true,
      // Pods get their node when they are created, which saves a write and a pass for each.
      admission: {
        admit: ({ object }) => {
          const { spec } = (object ?? {}) as Pod;
          if (spec?.containers !== undefined) spec.nodeName ??= nodes[placed++ % nodes.length];
        },
      },
      runsPods: { pace: { starts: Infinity, getsReady: Infinity, ends: 200 } },
    });
    this.#objects = new StoredObjects(this.world.store);
    this.etcd = new EtcdServers(
      this.#objects,
      sim.clock,
      () => {
        if (etcd.running) etcd.observe();
      },
      (program) => new EtcdKubelets(this.world.client, this.#objects, sim.clock, program),
    );
    this.world.store.follow("etcd-servers", this.etcd);
    const etcd = sim.spawn("etcd", (cap) => new RpcServer(cap, { [etcdService]: this.etcd }), {
      observe: () => this.#show(),
    });
    this.operator = sim.spawn(
      "operator",
      (cap: Capabilities) =>
        new OperatorProcess(cap, modules(), {
          etcdClusters,
          guard,
          now: () => timestamp(cap.clock.now()),
          refuses: (request) => this.refuses(request),
          onWrite: (write) => this.#written(write),
          onPass: (error) => {
            this.#passes++;
            this.error = error;
            if (error !== undefined) this.errors.push(error);
            onPass();
          },
        }),
      { observe: (operator) => operator.show() },
    );
  }

  /** Kills the operator right after it has changed something for the `count`th time from now, before it hears of it. It is back half a second later. */
  crashAfter(count: number): void {
    const last = this.writes.length + count;
    this.#crash = () => this.writes.length >= last;
  }

  /** Kills it after everything that it does for the first time from now on. */
  crashAfterEach(): void {
    const seen = new Set<string>();
    this.#crash = (write) => seen.size < seen.add(write).size;
    this.#crashesAgain = true;
  }

  /** The same, after the next write that begins like this, such as `create pods`. */
  crashAt(write: string): void {
    this.#crash = (written) => written.startsWith(write);
  }

  get crashIsPending(): boolean {
    return this.#crash !== undefined;
  }

  /** The next write that begins like this is carried out, but its answer gets lost. */
  leaveUnanswered(write: string): void {
    this.#unanswered = write;
  }

  /** Passes so far. */
  get passes(): number {
    return this.#passes;
  }

  // What people do with kubectl, and what happens to nodes.

  async create(size: number, version = "3.5.21", finalizers?: string[]): Promise<void> {
    this.#sim.note(`kubectl apply: EtcdCluster db, size ${size}, version ${version}`);
    const db: EtcdCluster = {
      metadata: { name: "db", ...(finalizers && { finalizers }) },
      spec: { size, version },
    };
    await this.#clusters.create(db);
  }

  /** A cluster that has been running for long, with all members up. Their ordinals count from 0 unless they are given. */
  async adopt(size: number, version = "3.5.21", ordinals?: readonly number[]): Promise<void> {
    this.#sim.note(
      `The EtcdCluster db, size ${size}, version ${version}, has been running for long`,
    );
    const db = await this.#clusters.create({ metadata: { name: "db" }, spec: { size, version } });
    const owned = <T extends KubernetesObject>(object: T): T => {
      const ownerReferences = [newControllerRef(db, etcdClusterKind)];
      return { ...object, metadata: { ...object.metadata, ownerReferences } };
    };
    await this.world.client.services().create(owned(newService(db)));
    const names = Array.from({ length: size }, (_, i) => memberName(db, ordinals?.[i] ?? i));
    const claims = names.map((name) => this.#claims.create(owned(newClaim(db, name))));
    this.etcd.adopt(await Promise.all(claims));
    for (const name of names)
      await this.world.client.pods().create(owned(newPod(db, name, "existing")));
  }

  async change(spec: Partial<EtcdCluster["spec"]>): Promise<void> {
    const what = Object.entries(spec).map(([field, value]) => `${field} ${value}`);
    this.#sim.note(`kubectl patch etcdcluster db: ${what.join(", ")}`);
    await this.#clusters.patch("db", merge, { spec });
  }

  async delete(): Promise<void> {
    this.#sim.note("kubectl delete etcdcluster db");
    await this.#clusters.delete("db");
  }

  /** Deletes the cluster, whatever finalizers it has. */
  async deleteAtOnce(): Promise<void> {
    await this.delete();
    if (this.cluster !== undefined)
      await this.#clusters.patch("db", merge, { metadata: { finalizers: [] } });
  }

  /** The pod is gone at once; its disk stays. */
  async losePod(name: string): Promise<void> {
    this.#sim.note(`The pod ${name} is lost`);
    await this.world.client.pods().delete(name, { gracePeriodSeconds: 0 }).catch(ifGone);
  }

  /** The node burns down, and a disk that was in it. */
  async loseDisk(name: string): Promise<void> {
    this.#sim.note(`The pod ${name} and its disk are lost`);
    await this.#claims.delete(name).catch(ifGone);
    await this.world.client.pods().delete(name, { gracePeriodSeconds: 0 }).catch(ifGone);
  }

  /** A change that says nothing. */
  async label(pod: string): Promise<void> {
    this.#sim.note(`kubectl label pod ${pod} seen=yes`);
    await this.world.client.pods().patch(pod, merge, { metadata: { labels: { seen: "yes" } } });
  }

  async addFinalizer(finalizer: string): Promise<void> {
    const finalizers = [...(this.cluster?.metadata?.finalizers ?? []), finalizer];
    await this.#clusters.patch("db", merge, { metadata: { finalizers } });
  }

  get cluster(): EtcdCluster | undefined {
    return this.#objects.of<EtcdCluster>("etcdclusters", etcdClusters.group)[0];
  }

  /** What there is besides the cluster itself: `Service db`, `PersistentVolumeClaim db-0`, `Pod db-0`. */
  get objects(): string[] {
    return this.owned.map(({ kind = "", metadata }) => `${kind} ${metadata?.name ?? ""}`);
  }

  get owned(): KubernetesObject[] {
    return [
      ...this.#objects.of<Service>("services"),
      ...this.#objects.of<PersistentVolumeClaim>("persistentvolumeclaims"),
      ...this.#objects.of<Pod>("pods"),
    ];
  }

  get #clusters() {
    return this.world.client.resource<EtcdCluster>(etcdClusters, "default");
  }

  get #claims() {
    return this.world.client.resource<PersistentVolumeClaim>(
      { resource: "persistentvolumeclaims" },
      "default",
    );
  }

  #written(write: string): Promise<void> | void {
    this.writes.push(write);
    if (this.#unanswered !== "" && write.startsWith(this.#unanswered)) {
      this.#unanswered = "";
      throw new RpcError("DEADLINE_EXCEEDED", "the connection is lost");
    }
    if (this.#crash?.(write) !== true) return;
    if (!this.#crashesAgain) this.#crash = undefined;
    this.#sim.at(this.#sim.now + 500, () => this.operator.restart());
    this.operator.crash();
    // Nobody is there any more to go on.
    return new Promise<never>(() => {});
  }

  /** What labs/operator/view draws. */
  #show(): Json {
    const claims = this.#objects.of<PersistentVolumeClaim>("persistentvolumeclaims");
    const pods = this.#objects.of<Pod>("pods");
    const named = <T extends KubernetesObject>(objects: readonly T[], name: string) =>
      objects.find(({ metadata }) => metadata?.name === name);
    // Without the cluster, nobody asks for etcd's members any more.
    const members = this.cluster === undefined ? [] : this.etcd.names;
    const names = new Set([...members, ...[...claims, ...pods].map(nameOf)]);
    return {
      cluster: this.#showCluster(),
      service: this.#objects.of("services").length > 0,
      members: [...names].sort().map((name) => {
        const claim = named(claims, name);
        return {
          name,
          etcd: this.etcd.roleOf(name) ?? null,
          disk: claim === undefined ? null : this.etcd.diskOf(claim),
          ...shownPod(named(pods, name)),
        };
      }),
      clients: this.etcd.read(),
      backups: this.etcd.backups.length,
    };
  }

  #showCluster(): Json {
    const { metadata, spec, status } = this.cluster ?? {};
    if (metadata === undefined || spec === undefined) return null;
    return {
      ...spec,
      generation: metadata.generation ?? 0,
      observedGeneration: status?.observedGeneration ?? null,
      conditions: (status?.conditions ?? []).map((one) => `${one.type}=${one.status}`),
      finalizers: [...(metadata.finalizers ?? [])],
      isDeleted: metadata.deletionTimestamp !== undefined,
    };
  }
}

function shownPod(pod: Pod | undefined): { [field: string]: Json } {
  if (pod === undefined) return { pod: null };
  const { metadata, spec, status } = pod;
  const isReady = status?.conditions?.some((one) => one.type === "Ready" && one.status === "True");
  const isRefused = status?.phase === "Running";
  return {
    pod:
      metadata?.deletionTimestamp !== undefined
        ? "ending"
        : isReady
          ? "ready"
          : isRefused
            ? "failing"
            : "starting",
    version: spec?.containers[0]?.image?.split(":v")[1] ?? "",
  };
}

const nameOf = ({ metadata }: KubernetesObject): string => metadata?.name ?? "";

function ifGone(error: unknown): void {
  if (!(error instanceof StatusError) || error.status.code !== 404) throw error;
}
