import { isNotFound, type KubernetesObject, type ResourceInterface } from "@reconcile/api";
import { nameOf, type Api, type EtcdCluster, type Member, type Result, type Seen } from "./cluster";
import { isReady, isUpToDate, memberName, newClaim, newPod } from "./manifests";
import { ownedBy } from "./owned";
import { hasBegun } from "./status";

/**
 * No Kubernetes event tells the operator that etcd has finished copying data, so it requeues the
 * cluster to check again.
 */
const lookAgain: Result = { requeueAfter: 500 };

/**
 * Stage 3. Takes the next step toward the desired members. etcd's member list changes first, both
 * when a member joins and when it leaves. So the list tells a later pass how to finish a half-done
 * step.
 */
export async function reconcileMembers(
  api: Api,
  cluster: EtcdCluster,
  seen: Seen,
): Promise<Result> {
  const { members, claims, pods } = seen;

  // Stage 7: replace an outdated pod that is not ready, because it may start with the desired
  // version.
  for (const pod of pods.values())
    if (!isReady(pod) && !isUpToDate(cluster, pod)) {
      await remove(api.pods, pod);
      return lookAgain;
    }
  // Stage 2: no member responds until the first one has started.
  if (members === undefined) return startMembers(api, cluster, seen);

  // Stage 4: a pod or a claim without a member is left over.
  const left = [...pods.keys(), ...claims.keys()].find((name) => !byName(members, name));
  // Stage 4: the member has left etcd, so its pod and its claim can be deleted.
  if (left !== undefined) {
    await remove(api.pods, pods.get(left));
    await remove(api.claims, claims.get(left));
    return lookAgain;
  }

  for (const member of withDisksFirst(members, seen)) {
    // Stage 6: a member that has run, and has no claim, has lost its disk.
    if (member.started && !claims.has(member.name) && (await isGone(api.claims, member.name))) {
      await api.etcd.memberRemove(member.id);
      return lookAgain;
    }
    await start(api, cluster, seen, member.name, "existing");
  }

  const { size } = cluster.spec;
  // Stage 4: a member leaves etcd first, and a later pass deletes its pod and its claim.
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
  // Stage 7: all members are healthy here.
  return upgrade(api, cluster, seen, members);
}

/** Stages 2 and 6. While no member responds, this starts the first one, or restarts the pods of an existing database. */
export async function startMembers(api: Api, cluster: EtcdCluster, seen: Seen): Promise<Result> {
  if (hasBegun(cluster))
    for (const name of seen.claims.keys()) await start(api, cluster, seen, name, "existing");
  else await start(api, cluster, seen, memberName(cluster, 0), "new");
  return lookAgain;
}

/**
 * Replaces one outdated pod. The leader's pod is replaced last, because stopping the leader causes
 * an election.
 */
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

/** Creates a member's claim and pod, if they are missing. */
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

/** Deletes the object. The uid precondition protects a newer object that has the same name. */
async function remove<T extends KubernetesObject>(
  client: ResourceInterface<T>,
  object: T | undefined,
): Promise<void> {
  const { name = "", uid = "", deletionTimestamp } = object?.metadata ?? {};
  if (name !== "" && deletionTimestamp === undefined)
    await client.delete(name, { preconditions: { uid } });
}

/** Stage 9. Whether an object that is missing in the cache is really missing. */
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

/** Stage 6. etcd needs a majority to remove a member that lost its disk, so the members that only lack a pod must get it first. */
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
