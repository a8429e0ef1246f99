/** Creates the stores of a browser's database, and converts the records of an earlier version once. */
import type { IDBPObjectStore, IDBPTransaction } from "idb";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { copyKey } from "./copy-key";
import { deviceId } from "./device";
import { type AnyDraftRecord, convertDraftRecord } from "./draft-conversion";
import { attemptKey, encodeAttempt } from "./items/attempt-items";
import { stampItem, type UnstampedItem } from "./items/merge";
import type { StoreName, Stores } from "./storage";
import { tryAbort } from "./transaction";

export const storageVersion = 2;

type Upgrade = IDBPTransaction<unknown, string[], "versionchange">;
type Records = IDBPObjectStore<unknown, string[], string, "versionchange">;

const conversions: Partial<Record<StoreName, (records: Records) => Promise<void>>> = {
  drafts: stampDrafts,
  kept: rekeyCopies,
  items: stampItems,
  attempts: convertAttempts,
};

/** If it fails, the database stays as it was, and the next page tries again. Never rejects. */
export async function upgradeStores(upgrade: Upgrade, stores: readonly StoreName[]): Promise<void> {
  // The request that opens the database reports the failure.
  upgrade.done.catch(() => undefined);
  try {
    for (const store of stores)
      if (!upgrade.db.objectStoreNames.contains(store)) upgrade.db.createObjectStore(store);
    for (const store of stores) await conversions[store]?.(upgrade.objectStore<string>(store));
  } catch {
    tryAbort(upgrade);
  }
}

async function stampDrafts(drafts: Records): Promise<void> {
  for (const record of (await drafts.getAll()) as (Stores["drafts"] & AnyDraftRecord)[]) {
    if (record.isStamped) continue;
    const { lab, base, synced } = record;
    await drafts.put({ ...convertDraftRecord(record, deviceId()), lab, base, synced }, lab);
  }
}

async function stampItems(items: Records): Promise<void> {
  for (const item of (await items.getAll()) as UnstampedItem[])
    await items.put(stampItem(item), item.key);
}

async function convertAttempts(attempts: Records): Promise<void> {
  const all = (await attempts.getAll()) as SavedAttempt[];
  await attempts.clear();
  for (const attempt of all) {
    const key = attemptKey(attempt);
    const item = { key, text: encodeAttempt(attempt), savedAt: attempt.playedAt };
    await attempts.put(stampItem(item), key);
  }
}

/** The first release stored copies under keys without the lab. */
async function rekeyCopies(kept: Records): Promise<void> {
  for (const key of await kept.getAllKeys()) {
    if (String(key).includes("\n")) continue;
    const copy = (await kept.get(key)) as Stores["kept"];
    const id = copyKey(copy.lab, copy.savedAt);
    await kept.put({ ...copy, id }, id);
    await kept.delete(key);
  }
}
