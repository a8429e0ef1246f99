import { RpcError, type Clock, type PersistentVolumeClaim, type Pod } from "@reconcile/api";
import type { StoredObjects } from "@/labs/world/apiserver/stored-objects";
import { withUid, type Etcd, type EtcdKubelets } from "./etcd-kubelets";
import type { EtcdClient, Member } from "./starter/cluster";

/** How long a new member takes to copy the data, in ms. */
const copyTime = 400;

type Objects = Pick<StoredObjects, "of">;
type Kubelets = Pick<EtcdKubelets, "plan">;

/** Members that know of each other. There should be one such group. */
interface Database {
  readonly members: MemberRecord[];
}

interface MemberRecord {
  readonly id: string;
  readonly name: string;
  isLearner: boolean;
  started: boolean;
}

/** What is on a claim's disk: empty, or a member's data. */
interface Disk {
  owner?: { readonly database: Database; readonly member: MemberRecord };
}

/** An etcd that runs in a pod. */
interface Server {
  readonly name: string;
  readonly disk: Disk;
  /** When it has all data. */
  readonly readyAt: number;
}

export type MemberRole = "leader" | "follower" | "learner" | "expected" | "down";
export type DiskContent = "data" | "empty" | "of a removed member" | "another database";

interface Outage {
  readonly from: number;
  to: number;
}

/**
 * The etcd in the pods, and what is on their disks. Raft itself is left out: a majority of the voting members answers, anything less does
 * not. What etcd refuses, it refuses as etcdserver/server.go does with StrictReconfigCheck.
 */
export class EtcdServers implements EtcdClient {
  /** Files in the backup store. */
  readonly backups: string[] = [];
  /** What must never happen, such as a second database beside the first. */
  readonly accidents: string[] = [];
  /** Why pods did not get ready, each reason once. */
  readonly refusals: string[] = [];
  /** When no majority was there, once there had been one. */
  readonly outages: Outage[] = [];
  /** The names of pods that were started, in order. */
  readonly starts: string[] = [];
  /** Members whose pods do not start: their node is away, or their image. */
  readonly stuck = new Set<string>();
  readonly #kubelets: Kubelets;
  readonly #objects: Objects;
  readonly #clock: Clock;
  readonly #onChange: () => void;
  /** By the uid of the claim. */
  readonly #disks = new Map<string, Disk>();
  /** By the uid of the pod. */
  readonly #servers = new Map<string, Server>();
  readonly #databases: Database[] = [];
  #leader: MemberRecord | undefined;
  #ids = 0;

  /** Call {@link tell} after each change to the objects. @param createKubelets returns what starts etcd in the pods */
  constructor(
    objects: Objects,
    clock: Clock,
    onChange: () => void,
    createKubelets: (etcd: Etcd) => Kubelets,
  ) {
    this.#objects = objects;
    this.#clock = clock;
    this.#onChange = onChange;
    this.#kubelets = createKubelets({
      stuck: this.stuck,
      isRunning: (uid) => this.#servers.has(uid),
      start: (pod, claim) => {
        const refusal = this.#start(pod, claim);
        if (refusal !== undefined && !this.refusals.includes(refusal)) this.refusals.push(refusal);
        this.#elect();
        return refusal;
      },
    });
  }

  readonly revision = Infinity;

  /** Something has changed in Kubernetes. */
  tell(): void {
    const pods = this.#objects.of<Pod>("pods");
    for (const uid of this.#servers.keys()) {
      const pod = withUid(pods, uid);
      if (pod === undefined || pod.metadata?.deletionTimestamp !== undefined)
        this.#servers.delete(uid);
    }
    // A disk goes with its claim, once no pod uses it.
    const claims = this.#objects.of<PersistentVolumeClaim>("persistentvolumeclaims");
    for (const uid of this.#disks.keys()) {
      if (withUid(claims, uid) === undefined && !this.#isUsed(this.#disks.get(uid)))
        this.#disks.delete(uid);
    }
    for (const pod of pods) this.#kubelets.plan(pod);
    this.#elect();
    this.#onChange();
  }

  /** A database that has been there for long, with a member on each of these claims' disks. */
  adopt(claims: readonly PersistentVolumeClaim[]): void {
    const members = claims.map(({ metadata }) => ({
      id: this.#newId(),
      name: metadata?.name ?? "",
      isLearner: false,
      started: true,
    }));
    const database = { members };
    this.#databases.push(database);
    for (const [i, { metadata }] of claims.entries()) {
      this.#disks.set(metadata?.uid ?? "", {
        owner: { database, member: members[i] as MemberRecord },
      });
    }
  }

  // The calls of an operator.

  async memberList(): Promise<Member[]> {
    const { members } = this.#answering();
    return members.map((member) => ({
      ...member,
      healthy: this.#isHealthy(member),
      isLeader: member === this.#leader,
    }));
  }

  async memberAddAsLearner(name: string): Promise<Member> {
    const { members } = this.#withQuorum();
    if (members.some((member) => member.name === name))
      throw new RpcError("FAILED_PRECONDITION", "etcdserver: Peer URLs already exists");
    if (!votersOf(members).every((member) => this.#isUp(member)))
      throw new RpcError("UNAVAILABLE", "etcdserver: unhealthy cluster");
    if (members.some(({ isLearner }) => isLearner))
      throw new RpcError("FAILED_PRECONDITION", "etcdserver: too many learner members in cluster");
    const member = { id: this.#newId(), name, isLearner: true, started: false };
    members.push(member);
    members.sort((a, b) => (a.name < b.name ? -1 : 1));
    this.#onChange();
    return { ...member, healthy: false, isLeader: false };
  }

  async memberPromote(id: string): Promise<void> {
    const member = this.#member(id);
    if (!member.isLearner)
      throw new RpcError("FAILED_PRECONDITION", "etcdserver: can only promote a learner member");
    if (!this.#isHealthy(member)) {
      throw new RpcError(
        "FAILED_PRECONDITION",
        "etcdserver: can only promote a learner member which is in sync with leader",
      );
    }
    member.isLearner = false;
    this.#elect();
    this.#onChange();
  }

  async memberRemove(id: string): Promise<void> {
    const member = this.#member(id);
    const { members } = this.#withQuorum();
    const voters = votersOf(members);
    const up = voters.filter((voter) => this.#isUp(voter)).length;
    if (!member.isLearner && this.#isUp(member) && up - 1 < majorityOf(voters.length - 1))
      throw new RpcError("UNAVAILABLE", "etcdserver: unhealthy cluster");
    members.splice(members.indexOf(member), 1);
    for (const [uid, { disk }] of this.#servers)
      if (disk.owner?.member === member) this.#servers.delete(uid);
    this.#elect();
    this.#onChange();
  }

  async snapshotSave(file: string): Promise<void> {
    this.#answering();
    if (!this.backups.includes(file)) this.backups.push(file);
    this.#onChange();
  }

  // What a test or a picture wants to know.

  /** What a client reads that goes to any of the pods. */
  read(): "the data" | "an empty database" | "no answer" {
    const up = [...this.#servers.values()].map(({ disk }) => disk.owner?.database);
    if (up.some((database) => database !== this.#databases[0])) return "an empty database";
    return this.#hasQuorum() ? "the data" : "no answer";
  }

  /** `db-0`, `db-1 (learner)`, `db-2 (down)`. */
  get members(): string[] {
    const members = this.#databases[0]?.members ?? [];
    return members.map((member) => {
      const note = member.isLearner ? " (learner)" : this.#isUp(member) ? "" : " (down)";
      return `${member.name}${note}`;
    });
  }

  /** What a member is to etcd at present; undefined if etcd has none of this name. */
  roleOf(name: string): MemberRole | undefined {
    const member = this.#databases[0]?.members.find((one) => one.name === name);
    if (member === undefined) return undefined;
    if (!member.started) return "expected";
    if (!this.#isUp(member)) return "down";
    return member === this.#leader ? "leader" : member.isLearner ? "learner" : "follower";
  }

  /** What is on a claim's disk. */
  diskOf({ metadata }: PersistentVolumeClaim): DiskContent {
    const owner = this.#disks.get(metadata?.uid ?? "")?.owner;
    if (owner === undefined) return "empty";
    if (owner.database !== this.#databases[0]) return "another database";
    return owner.database.members.includes(owner.member) ? "data" : "of a removed member";
  }

  nameMember(id: string): string | undefined {
    return this.#databases[0]?.members.find((member) => member.id === id)?.name;
  }

  get names(): string[] {
    return (this.#databases[0]?.members ?? []).map(({ name }) => name);
  }

  #isUsed(disk: Disk | undefined): boolean {
    return [...this.#servers.values()].some((server) => server.disk === disk);
  }

  #isUp(member: MemberRecord): boolean {
    return this.#serverOf(member) !== undefined;
  }

  #isHealthy(member: MemberRecord): boolean {
    const server = this.#serverOf(member);
    return server !== undefined && server.readyAt <= this.#clock.now();
  }

  #serverOf(member: MemberRecord): Server | undefined {
    for (const server of this.#servers.values())
      if (server.disk.owner?.member === member) return server;
    return undefined;
  }

  #hasQuorum(): boolean {
    const voters = votersOf(this.#databases[0]?.members ?? []);
    const up = voters.filter((voter) => this.#isUp(voter)).length;
    return voters.length > 0 && up >= majorityOf(voters.length);
  }

  #answering(): Database {
    const database = this.#databases.find(({ members }) =>
      members.some((member) => this.#isUp(member)),
    );
    if (database === undefined) throw new RpcError("UNAVAILABLE", "connection refused");
    return database;
  }

  #withQuorum(): Database {
    const database = this.#answering();
    if (database === this.#databases[0] && !this.#hasQuorum())
      throw new RpcError("UNAVAILABLE", "etcdserver: no leader");
    return database;
  }

  #member(id: string): MemberRecord {
    const member = this.#withQuorum().members.find((one) => one.id === id);
    if (member === undefined) throw new RpcError("NOT_FOUND", "etcdserver: member not found");
    return member;
  }

  #newId(): string {
    return `m${++this.#ids}`;
  }

  #elect(): void {
    const voters = votersOf(this.#databases[0]?.members ?? []);
    const isThere = this.#hasQuorum();
    if (!isThere) this.#leader = undefined;
    else if (
      this.#leader === undefined ||
      !voters.includes(this.#leader) ||
      !this.#isUp(this.#leader)
    )
      this.#leader = voters.find((voter) => this.#isUp(voter));
    const now = this.#clock.now();
    const last = this.outages.at(-1);
    if (voters.some(({ started }) => started) && !isThere && last?.to !== Infinity)
      this.outages.push({ from: now, to: Infinity });
    else if (isThere && last?.to === Infinity) last.to = now;
  }

  /** Starts etcd in a pod, or says why it ends at once. */
  #start(pod: Pod, claim: string): string | undefined {
    const { name = "", uid = "" } = pod.metadata ?? {};
    const disk = this.#disks.get(claim) ?? {};
    this.#disks.set(claim, disk);
    this.starts.push(name);
    const state = pod.spec?.containers[0]?.env?.find(
      (variable) => variable.name === "ETCD_INITIAL_CLUSTER_STATE",
    )?.value;
    if (state !== "new" && state !== "existing")
      return `${name}: invalid value "${state}" for ETCD_INITIAL_CLUSTER_STATE`;
    const wasEmpty = disk.owner === undefined;
    if (disk.owner !== undefined) {
      const { database, member } = disk.owner;
      if (!database.members.includes(member))
        return `${name}: the member has been permanently removed from the cluster`;
    } else if (state === "new") {
      const member = { id: this.#newId(), name, isLearner: false, started: true };
      const database = { members: [member] };
      if (this.#databases.push(database) > 1)
        this.accidents.push(`${name} has begun a second database, which is empty`);
      disk.owner = { database, member };
    } else {
      const database = this.#databases[0];
      const member = database?.members.find((one) => one.name === name);
      if (database === undefined || member === undefined)
        return `${name}: etcd does not expect this member`;
      if (member.started) return `${name}: member ${member.id} has already been bootstrapped`;
      member.started = true;
      disk.owner = { database, member };
    }
    const copies = wasEmpty && state !== "new" ? copyTime : 0;
    this.#servers.set(uid, { name, disk, readyAt: this.#clock.now() + copies });
    return undefined;
  }
}

const votersOf = (members: readonly MemberRecord[]) =>
  members.filter(({ isLearner }) => !isLearner);
const majorityOf = (count: number) => Math.floor(count / 2) + 1;
