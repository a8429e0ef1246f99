import { isNotFound, type KubernetesObject, type ResourceInterface } from "@reconcile/api";
import { nameOf, type Api, type EtcdCluster, type Member, type Result, type Seen } from "./cluster";
import { isReady, isUpToDate, memberName, newClaim, newPod } from "./manifests";
import { ownedBy } from "./owned";
import { hasBegun } from "./status";

/** Nothing in Kubernetes changes when etcd has copied its data, so the operator has to look again by itself. */
const lookAgain: Result = { requeueAfter: 500 };

/**
 * Takes the next step towards the members that are wanted. etcd's list of members is changed first when one comes, and first when one goes. So it
 * says of every half-done step which way to go on.
 */
export async function reconcileMembers(
  api: Api,
  cluster: EtcdCluster,
  seen: Seen,
): Promise<Result> {
  const { members, claims, pods } = seen;

  // A pod that does not start in the old version may do so in the wanted one.
  for (const pod of pods.values())
    if (!isReady(pod) && !isUpToDate(cluster, pod)) {
      await remove(api.pods, pod);
      return lookAgain;
    }
  if (members === undefined) return startMembers(api, cluster, seen);

  const left = [...pods.keys(), ...claims.keys()].find((name) => !byName(members, name));
  if (left !== undefined) {
    await remove(api.pods, pods.get(left));
    await remove(api.claims, claims.get(left));
    return lookAgain;
  }

  for (const member of withDisksFirst(members, seen)) {
    if (member.started && !claims.has(member.name) && (await isGone(api.claims, member.name))) {
      await api.etcd.memberRemove(member.id);
      return lookAgain;
    }
    await start(api, cluster, seen, member.name, "existing");
  }

  const { size } = cluster.spec;
  if (members.length > size) {
    const last = members.findLast(({ healthy }) => !healthy) ?? members.at(-1);
    await api.etcd.memberRemove(last?.id ?? "");
    return lookAgain;
  }
  const learner = members.find(({ isLearner, healthy }) => isLearner && healthy);
  if (learner !== undefined) {
    await api.etcd.memberPromote(learner.id);
    return lookAgain;
  }
  if (!members.every(({ healthy }) => healthy)) return lookAgain;
  if (members.length < size) {
    await api.etcd.memberAddAsLearner(freeName(cluster, members));
    return lookAgain;
  }
  return upgrade(api, cluster, seen, members);
}

/** While no member answers: the first one begins the database, and later there are only pods to be started again. */
export async function startMembers(api: Api, cluster: EtcdCluster, seen: Seen): Promise<Result> {
  if (hasBegun(cluster))
    for (const name of seen.claims.keys()) await start(api, cluster, seen, name, "existing");
  else await start(api, cluster, seen, memberName(cluster, 0), "new");
  return lookAgain;
}

/** One pod after the other is replaced, each only while all members are well. The leader's is the last: its end costs an election. */
async function upgrade(
  api: Api,
  cluster: EtcdCluster,
  { pods }: Seen,
  members: readonly Member[],
): Promise<Result> {
  const old = [...pods.values()].filter((pod) => !isUpToDate(cluster, pod));
  if (old.length === 0) return {};
  await remove(
    api.pods,
    old.find((pod) => byName(members, nameOf(pod))?.isLeader === false) ?? old[0],
  );
  return lookAgain;
}

/** A member's claim and pod, as far as they are missing. */
async function start(
  api: Api,
  cluster: EtcdCluster,
  { claims, pods }: Seen,
  name: string,
  state: "new" | "existing",
): Promise<void> {
  if (!claims.has(name)) await api.claims.create(ownedBy(cluster, newClaim(cluster, name)));
  if (!pods.has(name)) await api.pods.create(ownedBy(cluster, newPod(cluster, name, state)));
}

/** Deletes this very object, and not one that has taken its name since. */
async function remove<T extends KubernetesObject>(
  client: ResourceInterface<T>,
  object: T | undefined,
): Promise<void> {
  const { name = "", uid = "", deletionTimestamp } = object?.metadata ?? {};
  if (name !== "" && deletionTimestamp === undefined)
    await client.delete(name, { preconditions: { uid } });
}

/** Whether an object that is missing in the cache is really missing. */
async function isGone<T extends KubernetesObject>(
  client: ResourceInterface<T>,
  name: string,
): Promise<boolean> {
  try {
    await client.get(name);
    return false;
  } catch (error) {
    if (!isNotFound(error)) throw error;
    return true;
  }
}

/** etcd needs a majority to remove a member that lost its disk, so the members that only lack a pod must get it first. */
function withDisksFirst(members: readonly Member[], { claims }: Seen): Member[] {
  const withDisk = members.filter(({ name }) => claims.has(name));
  return [...withDisk, ...members.filter((member) => !withDisk.includes(member))];
}

function byName(members: readonly Member[], name: string): Member | undefined {
  return members.find((member) => member.name === name);
}

function freeName(cluster: EtcdCluster, members: readonly Member[]): string {
  let ordinal = 0;
  while (byName(members, memberName(cluster, ordinal))) ordinal++;
  return memberName(cluster, ordinal);
}
