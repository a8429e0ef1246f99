/** Earlier releases kept items in localStorage, most of them without an owner. */
import { storageName } from "@/lib/browser/site-url";
import { breakItKey, itemPrefix, knownLanguageKey, practicedKey } from "@/lib/contract/work-items";
import { ownersHere } from "../database-name";
import type { Storage } from "../storage";
import { localKeys } from "../unload-buffer";
import { moveKeys } from "./move-keys";
import { addItems, type Entry } from "./records";

/** Converts the value of a key in localStorage. `name` is the rest of the key, after its prefix. */
type Convert = (name: string, value: unknown) => Entry[];

const unownedKeys: Readonly<Record<string, Convert>> = {
  "reconcile.exercise.": (name, value) => {
    if (value === true) return [[itemPrefix.solved + name.replace(/\.solved$/, ""), "true"]];
    return typeof value === "string" ? [[itemPrefix.exercise + name, value]] : [];
  },
  "reconcile.hints.": (lab, counts) => [[itemPrefix.hints + lab, String(counts)]],
  "reconcile.cluster.files": (_, files) =>
    (files as Entry[]).map(([name, text]) => [itemPrefix.file + name, String(text)]),
  "reconcile.known-language": (_, language) => [[knownLanguageKey, String(language)]],
  "reconcile.break-it.": (lab, reader) => [[breakItKey(lab), String(reader)]],
  "reconcile-typed/": (name, value) => [[itemPrefix.typed + name, JSON.stringify(value)]],
};

const convertPracticeExam: Convert = (_, record) => {
  const { sitting, lastSources = [] } = record as {
    sitting?: { id: string };
    lastSources?: string[];
  };
  const last: Entry = [practicedKey, lastSources.join()];
  return sitting ? [last, [itemPrefix.practice + sitting.id, JSON.stringify(sitting)]] : [last];
};

/**
 * Items without an owner move only if no other account has used this browser. Otherwise they stay
 * until somebody claims them. Never rejects.
 */
export async function moveEarlierItems(storage: Storage, owner: string | null): Promise<void> {
  await migrate(storage, `reconcile-practice-exam/${owner ?? "guest"}`, convertPracticeExam);
  if (unclaimedKeys().length > 0 && (await ownersHere()).every((account) => account === owner))
    await claimItems(storage);
}

/** Moves the items without an owner into this storage. Never rejects. */
export async function claimItems(storage: Storage): Promise<void> {
  for (const [prefix, convert] of Object.entries(unownedKeys))
    await migrate(storage, prefix, convert);
}

/** The keys that {@link claimItems} would add. */
export function unclaimedKeys(): string[] {
  return Object.entries(unownedKeys).flatMap(([name, convert]) => {
    const prefix = storageName(name);
    return localKeys(prefix).flatMap((key) => {
      try {
        const value: unknown = JSON.parse(localStorage.getItem(key) ?? "");
        return convert(key.slice(prefix.length), value).map(([itemKey]) => itemKey);
      } catch {
        return []; // The value is damaged.
      }
    });
  });
}

function migrate(storage: Storage, prefix: string, convert: Convert): Promise<void> {
  return moveKeys(
    storageName(prefix),
    async (name, value) => (await addItems(storage, convert(name, value))).length === 0,
  );
}
