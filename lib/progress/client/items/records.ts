/** Reads and merges the items in an owner's storage. */
import { storageName } from "@/lib/browser/site-url";
import { backupNames, freeBackupName, hintCounts, itemPrefix } from "@/lib/contract/work-items";
import type { Storage, Stores } from "../storage";

export type Item = Stores["items"];
export type Entry = [key: string, text: string];

/** Tabs announce their changes on this channel. */
export const itemsChannel = (): BroadcastChannel =>
  new BroadcastChannel(storageName("reconcile-items"));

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
  for (const [name, added] of entries) {
    if ([name, ...backupNames(name, texts)].some((known) => texts[known] === added)) continue;
    const [key, text] = mergeEntry([name, added], texts);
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
  return (await storage.kindOf("items")) === "device" ? failed : entries.map(([key]) => key);
}

/** The entry that adds a text to `texts` without a loss. */
export function mergeEntry([key, text]: Entry, texts: Readonly<Record<string, string>>): Entry {
  if ((texts[key] ?? text) === text) return [key, text];
  if (!key.startsWith(itemPrefix.hints)) return [freeBackupName(key, texts), text];
  const [a, b] = [hintCounts(texts[key]), hintCounts(text)];
  return [key, (a.length > b.length ? a : b).map((_, i) => Math.max(a[i] ?? 0, b[i] ?? 0)).join()];
}
