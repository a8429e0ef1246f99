/**
 * Reads and merges the items in an owner's storage. An item is a small piece of work, such as an
 * exercise's code, stored as a text under a key. lib/contract/work-items.ts lists the kinds.
 */
import { storageName } from "@/lib/browser/site-url";
import { backupNames, freeBackupName, hintCounts, itemPrefix } from "@/lib/contract/work-items";
import type { Storage, Stores } from "../storage";

export type Item = Stores["items"];
export type Entry = [key: string, text: string];

/** Tabs announce their changes on this channel. */
export const itemsChannel = (): BroadcastChannel =>
  new BroadcastChannel(storageName("reconcile-items"));

/** The items as entries, without the deleted ones, whose text is null. */
export const entriesOf = (items: Iterable<Item>): Entry[] =>
  [...items].flatMap(({ key, text }) => (text === null ? [] : [[key, text]]));

/**
 * Adds the items of a guest or a work file, and replaces nothing: a second version of a text gets a
 * backup name. Repeating it changes nothing. Returns the keys that could not be stored.
 */
export async function addItems(storage: Storage, entries: readonly Entry[]): Promise<string[]> {
  if (entries.length === 0) return [];
  const texts = Object.fromEntries(entriesOf(await storage.all("items")));
  const failed: string[] = [];
  for (const [name, newText] of entries) {
    if ([name, ...backupNames(name, texts)].some((known) => texts[known] === newText)) continue;
    const [key, text] = mergeEntry([name, newText], texts);
    try {
      await storage.update("items", key, () => ({ key, text, savedAt: Date.now() }));
      texts[key] = text;
    } catch {
      failed.push(name);
    }
  }
  const channel = itemsChannel();
  channel.postMessage("");
  channel.close();
  // A storage in memory ends with the page, so none of its items count as stored.
  return (await storage.kindOf("items")) === "device" ? failed : entries.map(([key]) => key);
}

/**
 * Returns the entry that adds a text to `texts` without a loss. If the key already has another
 * text, the new one gets a backup name.
 */
export function mergeEntry([key, text]: Entry, texts: Readonly<Record<string, string>>): Entry {
  if ((texts[key] ?? text) === text) return [key, text];
  if (!key.startsWith(itemPrefix.hints)) return [freeBackupName(key, texts), text];
  // Counts of opened hints are merged instead: each stage gets the higher of its two counts.
  const storedCounts = hintCounts(texts[key]);
  const addedCounts = hintCounts(text);
  return [
    key,
    (storedCounts.length > addedCounts.length ? storedCounts : addedCounts)
      .map((_, i) => Math.max(storedCounts[i] ?? 0, addedCounts[i] ?? 0))
      .join(),
  ];
}
