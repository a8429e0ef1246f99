/** Moves items from localStorage into their owner's database. */
import { storageName } from "@/lib/browser/site-url";
import { itemPrefix } from "@/lib/contract/work-items";
import type { Storage } from "../storage";
import { localKeys } from "../unload-buffer";
import { addItems, type Entry, type Item } from "./records";

/** A closing page leaves its unwritten items under a key with this prefix. */
export const bufferPrefix = (owner: string | null): string =>
  storageName(`reconcile-last-items:${owner ?? ""}:`);

/** Releases before 1.1 stored these without an owner, so they go to the next person who uses the site. */
const formerKeys: Readonly<Record<string, (name: string, value: unknown) => Entry[]>> = {
  "reconcile.exercise.": (name, value) => {
    if (value === true) return [[itemPrefix.solved + name.replace(/\.solved$/, ""), "true"]];
    return typeof value === "string" ? [[itemPrefix.exercise + name, value]] : [];
  },
  "reconcile.hints.": (lab, counts) => [[itemPrefix.hints + lab, String(counts)]],
  "reconcile.cluster.files": (_, files) =>
    (files as Entry[]).map(([name, text]) => [itemPrefix.file + name, String(text)]),
};

/** Never rejects. */
export async function recoverItems(storage: Storage, owner: string | null): Promise<void> {
  await move(bufferPrefix(owner), async (_, items) => {
    for (const item of items as Item[])
      await storage.update("items", item.key, (now) =>
        now && now.savedAt > item.savedAt ? now : item,
      );
    return (await storage.kindOf("items")) === "device";
  });
  for (const [prefix, read] of Object.entries(formerKeys))
    await move(
      storageName(prefix),
      async (name, value) => (await addItems(storage, read(name, value))).length === 0,
    );
}

/** Removes each key with the prefix once `store` has resolved to true for it. */
async function move(
  prefix: string,
  store: (name: string, value: unknown) => Promise<boolean>,
): Promise<void> {
  for (const key of localKeys(prefix)) {
    try {
      const text = localStorage.getItem(key) ?? "";
      const isStored = await store(key.slice(prefix.length), JSON.parse(text));
      if (isStored && localStorage.getItem(key) === text) localStorage.removeItem(key);
    } catch {
      // The value is damaged, or the database is full. It stays where it is.
    }
  }
}
