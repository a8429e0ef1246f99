/**
 * Reads and adds the items in an owner's storage. An item is a small piece of work, such as an
 * exercise's code, stored as a text under a key. lib/contract/work-items.ts lists the kinds.
 */
import { storageName } from "@/lib/browser/site-url";
import { backupNames } from "@/lib/contract/work-items";
import type { Item } from "../../item-versions";
import type { Storage } from "../storage";
import { splitIntoBatches } from "./item-requests";
import { mergeBatch, stampItem } from "./merge";

export type Entry = [key: string, text: string];

/** Tabs announce their changes on this channel. */
export const itemsChannel = (): BroadcastChannel =>
  new BroadcastChannel(storageName("reconcile-items"));

/** Tells every page, including this one, to read the items again. */
export function announceItems(): void {
  const channel = itemsChannel();
  channel.postMessage("");
  channel.close();
}

/** The items as entries, without the deleted ones. */
export const entriesOf = (items: Iterable<Item>): Entry[] =>
  [...items].flatMap(({ key, text }) => (text === null ? [] : [[key, text]]));

/**
 * Adds the items of a guest or a work file, and replaces nothing: a second version of a text gets a
 * backup name. Repeating it changes no text. Returns the keys that could not be stored.
 */
export async function addItems(storage: Storage, entries: readonly Entry[]): Promise<string[]> {
  if (entries.length === 0) return [];
  const texts = Object.fromEntries(entriesOf(await storage.all("items")));
  const isKnown = ([key, text]: Entry): boolean =>
    texts[key] === text ||
    (key in texts && backupNames(key, texts).some((name) => texts[name] === text));
  // Without a time, an item loses a conflict, also with a text that only the account has so far.
  const added = entries
    .filter((entry) => !isKnown(entry))
    .map(([key, text]) => stampItem({ key, text, savedAt: 0 }));

  const failed: string[] = [];
  for (const batch of splitIntoBatches(added)) {
    const merge = await mergeBatch(storage, batch);
    for (const item of batch) await merge(item).catch(() => failed.push(item.key));
  }
  announceItems();
  // A storage in memory ends with the page, so none of its items count as stored.
  return (await storage.kindOf("items")) === "device" ? failed : entries.map(([key]) => key);
}
