/** Runs the lab's model of etcd in the live cluster's pods, and keeps a history of its state. */
import type { KubernetesObject, PersistentVolumeClaim, Pod } from "@reconcile/api";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { shownPod } from "@/cluster/live/snapshot";
import { findClaim } from "@/labs/operator/etcd-kubelets";
import { EtcdServers, type DiskContent, type MemberRole } from "@/labs/operator/etcd-servers";
import { nameOf, type EtcdCluster } from "@/labs/operator/solution/cluster";
import { isReady } from "@/labs/operator/solution/manifests";
import { RpcServer } from "@/labs/world/rpc/rpc";
import { etcdService, processNames } from "./process";

/** The etcd member, the pod and the disk that share one name. */
export interface MemberState {
  readonly name: string;
  /** This is undefined if etcd has no member of this name. */
  readonly role: MemberRole | undefined;
  /** The status that `kubectl get pods` shows. */
  readonly pod: string | undefined;
  readonly disk: DiskContent | "terminating" | undefined;
}

export interface Snapshot {
  readonly time: number;
  readonly cluster: EtcdCluster | undefined;
  readonly hasService: boolean;
  readonly members: readonly MemberState[];
  readonly backups: number;
}

/** How often the model looks for changes in Kubernetes, in ms. */
const period = 5;

export class Database {
  readonly #live: LiveCluster;
  readonly #history: Snapshot[] = [];
  readonly #services: Record<typeof etcdService, EtcdServers>;
  #revision: number | undefined;
  /** The uid of the EtcdCluster whose members the model has. */
  #owner: string | undefined;

  constructor(live: LiveCluster) {
    this.#live = live;
    this.#services = { [etcdService]: this.#createModel() };
    live.sim.spawn(processNames.etcd, (cap) => new RpcServer(cap, this.#services));
    this.#follow();
  }

  get etcd(): EtcdServers {
    return this.#services[etcdService];
  }

  /** The state at a time, by default now. */
  stateAt(time = Infinity): Snapshot {
    return this.#history.findLast((one) => one.time <= time) ?? this.#history[0]!;
  }

  /** The first time, from `from` on, at which the state passed a test. If it never has, this is now. */
  findTime(test: (state: Snapshot) => boolean, from = 0): number {
    return this.#history.find((one) => one.time >= from && test(one))?.time ?? this.#live.sim.now;
  }

  /** Whether the database serves its data with this many voting members, and nothing else is left. */
  isSettled(size: number): boolean {
    const { members } = this.stateAt();
    const isVoting = ({ role, disk }: MemberState): boolean =>
      disk === "data" && (role === "leader" || role === "follower");
    return members.length === size && members.every(isVoting) && this.etcd.read() === "the data";
  }

  #createModel(): EtcdServers {
    const objects = {
      of: <T extends KubernetesObject>(resource: string) => this.#list<T>(resource),
    };
    return new EtcdServers(
      objects,
      this.#live.sim.clock,
      () => this.#record(),
      (program) => ({
        // The cluster's kubelet starts the container, and etcd then starts in it.
        plan: (pod) => {
          const { uid = "", deletionTimestamp } = pod.metadata ?? {};
          const claim = findClaim(pod, this.#list("persistentvolumeclaims"));
          if (claim && isReady(pod) && !deletionTimestamp && !program.isRunning(uid))
            program.start(pod, claim);
        },
      }),
    );
  }

  /** The model holds one database. An EtcdCluster that replaces a deleted one gets a new model. */
  #followOwner(): void {
    const uids = this.#list("operator.etcd.io/etcdclusters").map(({ metadata }) => metadata?.uid);
    if (uids.length === 0 || uids.includes(this.#owner)) return;

    if (this.#owner !== undefined) this.#services[etcdService] = this.#createModel();
    this.#owner = uids[0];
  }

  #follow(): void {
    const { sim, stored } = this.#live;
    if (stored.revision !== this.#revision) {
      this.#followOwner();
      this.etcd.tell();
    }
    this.#revision = stored.revision;
    sim.clock.setTimer(period, () => this.#follow());
  }

  #list<T extends KubernetesObject>(resource: string): T[] {
    return this.#live.stored.list<T>(`${resource}/default`);
  }

  #record(): void {
    const [cluster] = this.#list<EtcdCluster>("operator.etcd.io/etcdclusters");
    const pods = this.#list<Pod>("pods");
    const claims = this.#list<PersistentVolumeClaim>("persistentvolumeclaims");
    // etcd's member list is stored on the disks, and ends with the last one.
    const listed = claims.length > 0 ? this.etcd.names : [];
    const names = new Set([...listed, ...[...pods, ...claims].map(nameOf)]);
    const members = [...names].map((name): MemberState => {
      const pod = pods.find((one) => nameOf(one) === name);
      const claim = claims.find((one) => nameOf(one) === name);
      const disk = claim?.metadata?.deletionTimestamp
        ? "terminating"
        : claim && this.etcd.diskOf(claim);
      return { name, role: this.etcd.roleOf(name), pod: pod && shownPod(pod).status, disk };
    });
    this.#history.push({
      time: this.#live.sim.now,
      cluster,
      hasService: this.#list("services").some((one) => nameOf(one) === "db"),
      members,
      backups: this.etcd.backups.length,
    });
  }
}
