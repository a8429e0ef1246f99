/**
 * Merges versions of an item by the rule of drafts. An item has no history, so the losing text of a
 * conflict becomes a second item, and the page that shows the item offers both.
 */
import { backupName, hintCounts, itemPrefix } from "@/lib/contract/work-items";
import { compareItems, type Item, toVersion } from "../../item-versions";
import { joinLineages, type Lineage } from "../../lineage";
import { newWriter } from "../device";
import { mergeVersions, stampEdit } from "../draft-version";
import type { Storage, Stores } from "../storage";
import { joinAttempts } from "./attempt-items";
import { parseTrack, trackItemKey } from "./track-item";

export type StoredItem = Stores["items"];

/** Attempts have a store of their own, because most pages need none of them. */
export const storeOf = (key: string): "items" | "attempts" =>
  key.startsWith(itemPrefix.attempt) ? "attempts" : "items";

/** Makes a new version of an item, on top of the edits in `base`. */
export function editItem(
  key: string,
  text: string | null,
  base: Lineage = {},
  writer = newWriter(),
): StoredItem {
  const { lineage, savedAt } = stampEdit({ files: {}, lineage: base, savedAt: Date.now() }, writer);
  return { key, text, lineage, savedAt, synced: false };
}

/** Up to release 1.6, a stored item had no lineage. */
export type UnstampedItem = Omit<Item, "lineage">;

/** Makes it a first version, which builds on no other. */
export function stampItem({ key, text, savedAt }: UnstampedItem): StoredItem {
  return { ...editItem(key, text), savedAt };
}

/**
 * Merges a version into the storage, and returns the records that result. Repeating it changes nothing.
 * @param other is marked `synced` if it comes from the account
 * @param replacedText the text that `other` was typed over. It continues any version with that text
 */
export async function mergeItem(
  storage: Storage,
  other: StoredItem,
  replacedText?: string | null,
): Promise<[merged: StoredItem, ...backups: StoredItem[]]> {
  const backups: StoredItem[] = [];
  for (;;) {
    let outcome: Outcome = { merged: other };
    const isLoserKept = (): boolean =>
      !outcome.loser || backups.some(({ text }) => text === outcome.loser?.text);
    await storage.update(storeOf(other.key), other.key, (stored) => {
      const lineage = joinLineages(other.lineage, stored?.lineage);
      const continues = stored && stored.text === replacedText;
      outcome = combine(stored, continues ? { ...other, lineage } : other);
      // The backup is written first, so that a page that closes in between loses no text.
      return isLoserKept() ? outcome.merged : stored;
    });
    if (isLoserKept()) return [outcome.merged, ...backups];
    backups.push(await keepBackup(storage, outcome.loser!));
  }
}

/**
 * Merges a batch in one transaction, because each one waits for the disk. Call the returned function
 * for each item. It has the result of {@link mergeItem}, and merges the item alone if it had a
 * conflict or the transaction failed.
 */
export async function mergeBatch(
  storage: Storage,
  batch: readonly StoredItem[],
): Promise<(item: StoredItem) => ReturnType<typeof mergeItem>> {
  const results = new Map<StoredItem, Outcome>();
  try {
    for (const store of ["items", "attempts"] as const) {
      const inStore = batch.filter(({ key }) => storeOf(key) === store);
      const byKey = new Map(inStore.map((item) => [item.key, item]));
      if (byKey.size === 0) continue;
      await storage.update(store, [...byKey.keys()], (stored, key) => {
        const outcome = combine(stored, byKey.get(key)!);
        results.set(byKey.get(key)!, outcome);
        return outcome.loser ? stored : outcome.merged;
      });
    }
  } catch {
    results.clear();
  }

  return async (item) => {
    const outcome = results.get(item);
    return outcome && !outcome.loser ? [outcome.merged] : mergeItem(storage, item);
  };
}

interface Outcome {
  readonly merged: StoredItem;
  readonly loser?: Item;
}

function combine(stored: StoredItem | undefined, other: StoredItem): Outcome {
  if (!stored) return { merged: other };
  const version = mergeVersions(toVersion(stored), toVersion(other));
  if (!version) return settleConflict(stored, other);
  const { files, lineage, savedAt } = version;
  const merged = { key: other.key, text: files.text ?? null, lineage, savedAt, synced: false };
  // If the account's version lacks anything, the result is sent, also after a restored backup.
  const known = other.synced ? other : stored;
  return { merged: compareItems(merged, known) === "same" ? known : merged };
}

/** The result is a new edit, because two browsers may settle the same conflict differently. */
function settleConflict(stored: Item, other: Item): Outcome {
  const [later, earlier] = other.savedAt > stored.savedAt ? [other, stored] : [stored, other];
  const joined = joinTexts(other.key, later.text, earlier.text);
  const edit = editItem(
    other.key,
    joined ?? later.text,
    joinLineages(later.lineage, earlier.lineage),
  );
  const merged = { ...edit, savedAt: later.savedAt };
  return joined === undefined ? { merged, loser: earlier } : { merged };
}

/** Returns one text that stands for both, or undefined if the student needs both. */
function joinTexts(key: string, later: string | null, earlier: string | null): string | undefined {
  if (later === null || earlier === null) return later ?? earlier ?? undefined;
  if (key === trackItemKey)
    return parseTrack(earlier).startedAt > parseTrack(later).startedAt ? earlier : later;
  if (key.startsWith(itemPrefix.choice)) return later;
  if (key.startsWith(itemPrefix.attempt)) return joinAttempts(key, later, earlier);
  // Its editor has one text, so the other version goes below it as a comment.
  if (key.startsWith(itemPrefix.scratch)) return `${later}\n${earlier.replace(/^/gm, "// ")}`;
  if (!key.startsWith(itemPrefix.hints)) return undefined;
  const counts = [later, earlier].map((text) => hintCounts(text));
  const length = Math.max(...counts.map((ofStages) => ofStages.length));
  return Array.from({ length }, (_, i) => Math.max(...counts.map((each) => each[i] ?? 0))).join();
}

/** Stores a text under the item's first backup name that is free, or has that text. */
async function keepBackup(storage: Storage, { key, text, savedAt }: Item): Promise<StoredItem> {
  for (let number = 1; ; number++) {
    const name = backupName(key, number);
    let backup: StoredItem | undefined;
    await storage.update(storeOf(key), name, (stored) => {
      const isFree = !stored || stored.text === null;
      return (backup = isFree ? { ...editItem(name, text, stored?.lineage), savedAt } : stored);
    });
    if (backup?.text === text) return backup;
  }
}
