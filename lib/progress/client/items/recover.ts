/** Moves items from localStorage into their owner's database. */
import { storageName } from "@/lib/browser/site-url";
import type { Storage } from "../storage";
import { moveEarlierItems } from "./from-local-storage";
import { moveKeys } from "./move-keys";
import type { Item } from "./records";

/** A closing page leaves its unwritten items under a key with this prefix. */
export const bufferPrefix = (owner: string | null): string =>
  storageName(`reconcile-last-items:${owner ?? ""}:`);

/** Never rejects. */
export async function recoverItems(storage: Storage, owner: string | null): Promise<void> {
  await moveKeys(bufferPrefix(owner), async (_, items) => {
    for (const item of items as Item[]) {
      await storage.update("items", item.key, (stored) =>
        stored && stored.savedAt > item.savedAt ? stored : item,
      );
    }
    return (await storage.kindOf("items")) === "device";
  });
  await moveEarlierItems(storage, owner);
}
