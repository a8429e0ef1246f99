/** Moves items from localStorage into their owner's database. */
import { storageName } from "@/lib/browser/site-url";
import type { Storage } from "../storage";
import { moveEarlierItems } from "./from-local-storage";
import { mergeItem, stampItem, type StoredItem, type UnstampedItem } from "./merge";
import { moveKeys } from "./move-keys";

/** A closing page leaves its unwritten items under a key with this prefix. */
export const bufferPrefix = (owner: string | null): string =>
  storageName(`reconcile-last-items:${owner ?? ""}:`);

/** Never rejects. */
export async function recoverItems(storage: Storage, owner: string | null): Promise<void> {
  await moveKeys(bufferPrefix(owner), async (_, items) => {
    for (const item of items as (StoredItem | UnstampedItem)[])
      await mergeItem(storage, "lineage" in item ? item : stampItem(item));
    return (await storage.kindOf("items")) === "device";
  });
  await moveEarlierItems(storage, owner);
}
