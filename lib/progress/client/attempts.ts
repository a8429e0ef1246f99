/** Practice attempts at missions. Each is an item, and so it follows its owner's account. */
import {
  attemptsPerMission,
  type AttemptStorage,
  type SavedAttempt,
} from "@/lib/contract/saved-attempt";
import {
  actionsOf,
  type ClusterStorage,
  earlierClusters,
  freeClusterName,
} from "@/lib/contract/saved-cluster";
import { newWriter } from "./device";
import { attemptGroup, attemptKey, decodeAttempts, encodeAttempt } from "./items/attempt-items";
import { editItem, type StoredItem } from "./items/merge";
import { askForLastingStorage } from "./lasting-storage";
import type { OwnedProgress } from "./progress";
import type { Storage } from "./storage";

/** Returns the attempt to store, null to delete it, or its argument to change nothing. */
type Change = (stored: SavedAttempt | undefined) => SavedAttempt | null | undefined;

/** Changes an attempt in one transaction. Returns the new version, if there is one. */
async function changeAttempt(
  storage: Storage,
  key: string,
  change: Change,
  writer = newWriter(),
): Promise<StoredItem[]> {
  let edits: StoredItem[] = [];
  await storage.update("attempts", key, (item) => {
    const [stored] = decodeAttempts(item ? [item] : []);
    const next = change(stored);
    if (next === stored || next === undefined) return item;
    const edit = editItem(key, next && encodeAttempt(next), item?.lineage, writer);
    // A tab in which only the cluster's clock runs must not win a conflict.
    edits = [{ ...edit, savedAt: next?.playedAt ?? edit.savedAt }];
    return edits[0];
  });
  return edits;
}

/** Adds attempts from a guest or a work file. Of two versions of one attempt, the one that was played later stays. */
export async function addAttempts(
  storage: Storage,
  attempts: readonly SavedAttempt[],
): Promise<void> {
  for (const attempt of attempts) {
    await changeAttempt(storage, attemptKey(attempt), (stored) =>
      stored && stored.playedAt >= attempt.playedAt ? stored : attempt,
    );
  }
}

/** Opens the records of the page's owner. */
type OpenRecords = () => Promise<Pick<OwnedProgress, "opened" | "accountItems">>;

export const listAttempts = async (storage: Storage, mission: string): Promise<SavedAttempt[]> =>
  decodeAttempts(await storage.group("attempts", attemptGroup(mission)));

/** @param selectKept gets all attempts, newest first, when one is added. The others are deleted */
export function attemptStorage(
  mission: string,
  openRecords: OpenRecords,
  selectKept = (all: readonly SavedAttempt[]) => all.slice(0, attemptsPerMission),
): AttemptStorage {
  let writer: string | undefined;
  return {
    async list() {
      const { opened, accountItems } = await openRecords();
      await accountItems?.waitForAccount();
      return listAttempts(await opened, mission);
    },
    async update(key, change) {
      const { opened, accountItems } = await openRecords();
      const storage = await opened;
      const write = (name: string, edit: Change): Promise<StoredItem[]> =>
        changeAttempt(storage, attemptKey({ mission, key: name }), edit, (writer ??= newWriter()));
      let isNew = false;
      let wasPlayed = false;
      const edits = await write(key, (stored) => {
        const next = change(stored);
        isNew = stored === undefined;
        wasPlayed =
          next.playedAt !== stored?.playedAt ||
          actionsOf(next.recording).length !== actionsOf(stored.recording).length;
        return next;
      });
      // An open page stores the cluster's clock every few seconds, which is not worth a request.
      if (wasPlayed) accountItems?.sendSoon(edits);
      else accountItems?.sendLater(edits);
      void askForLastingStorage();
      const all = isNew ? await listAttempts(storage, mission) : [];
      const kept = selectKept(all);
      for (const surplus of all.filter((one) => one.key !== key && !kept.includes(one))) {
        const deletion = await write(surplus.key, () => null);
        accountItems?.sendSoon(deletion);
      }
      return (await storage.kindOf("attempts")) === "device";
    },
  };
}

export function clusterStorage(openRecords: OpenRecords): ClusterStorage {
  return {
    ...attemptStorage(freeClusterName, openRecords, (all) => [
      ...all.slice(0, 1),
      ...earlierClusters(all),
    ]),
    async listLatest() {
      const { opened, accountItems } = await openRecords();
      await accountItems?.checkAccount();
      return listAttempts(await opened, freeClusterName);
    },
  };
}
