import {
  VolumeCalls,
  type CSIDriverClient,
  type VolumeRecords,
  type VolumeUser,
} from "./volume_calls";

/**
 * Makes a claim's volume available to the pods in `wanted`, and to no others. In a real cluster,
 * external-provisioner, external-attacher and the kubelets share this job. The record lists every
 * pod that may have the volume. It is written before the first call, so that a later run knows what
 * to undo. Every call is safe to repeat, so this run can stop at any point.
 */
export async function reconcileVolume(
  driver: CSIDriverClient,
  records: VolumeRecords,
  claim: string,
  wanted: readonly VolumeUser[] | undefined,
): Promise<void> {
  const known = records.read(claim);
  // Stage 7: without a record, no call was ever made.
  if (known === undefined && wanted === undefined) return;
  const users = wanted ?? [];
  const leaving = (known ?? []).filter((user) => !users.some((other) => isSame(user, other)));
  // Stage 7: first record every pod that could still have the volume after a crash.
  records.write(claim, [...leaving, ...users]);

  const calls = new VolumeCalls(driver, claim);
  // This is needed even before a deletion, because a crash may have lost the response with the id.
  const id = await calls.create();
  for (const user of leaving) await calls.unpublish(id, user);
  const nodes = nodesOf(users);
  for (const node of nodesOf(leaving))
    if (!nodes.has(node)) {
      await calls.unstage(id, node);
      await calls.detach(id, node);
    }
  for (const node of nodes) {
    await calls.attach(id, node);
    await calls.stage(id, node);
  }
  for (const user of users) await calls.publish(id, user);

  if (wanted !== undefined) return records.write(claim, users);
  await calls.delete(id);
  records.delete(claim);
}

const isSame = (a: VolumeUser, b: VolumeUser) => a.pod === b.pod && a.node === b.node;
const nodesOf = (users: readonly VolumeUser[]) => new Set(users.map(({ node }) => node));
