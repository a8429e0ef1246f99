/** A person's smaller pieces of work. Each is a text under a key, in the same browser storage as their drafts. */
import type { StorageProblem } from "./work";

/** A key is one of these prefixes and a name. */
export const itemPrefix = {
  /** The code in an exercise. */
  exercise: "exercise/",
  /** "true" once an exercise has passed. */
  solved: "solved/",
  /** How many hints of each of a lab's stages are open, such as "2,0,1". An added hint counts as a fraction. */
  hints: "hints/",
  /** A lab's experiment that is under way, as JSON: the passing code and the prediction. */
  experiment: "experiment/",
  /** A file in the cluster's terminal. */
  file: "file/",
  /** A file in the Source tab of homework or an exam. */
  source: "source/",
  /** A command or an edit that the student is still typing in an exam. */
  typed: "typed/",
  /** A sitting of the practice exam as JSON, by its id. */
  practice: "practice/",
} as const;

/** The key of the comma-separated ids of the previous practice exam's missions and generators. */
export const practicedKey = "practiced/last";

type Texts = Readonly<Record<string, string>>;

export interface ItemsState {
  readonly isLoaded: boolean;
  readonly texts: Texts;
  /** The items that last only as long as the page, and why. */
  readonly problems: Readonly<Record<string, StorageProblem>>;
  /** The keys of items from before 1.1 that any of this browser's users may have written. */
  readonly unclaimed: readonly string[];
}

export const noItems: ItemsState = { isLoaded: false, texts: {}, problems: {}, unclaimed: [] };

export interface WorkItems {
  state(): ItemsState;
  /** The first call loads the items. Returns the function that unsubscribes. */
  subscribe(listener: () => void): () => void;
  /** Takes effect at once, and is stored soon after. Null deletes an item. */
  set(changes: Readonly<Record<string, string | null>>): void;
  /** Adds the unclaimed items to the owner's. */
  claim(): void;
}

/** The entries whose keys have the prefix, by the rest of their keys. */
export function itemsUnder<T>(
  prefix: string,
  items: Readonly<Record<string, T>>,
): Record<string, T> {
  return Object.fromEntries(
    Object.entries(items).flatMap(([key, value]) =>
      key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : [],
    ),
  );
}

export const hintCounts = (text = ""): number[] =>
  text.split(",").map((count) => Number(count) || 0);

/** The name for another version of a text. */
export function freeBackupName(name: string, texts: Texts): string {
  let backup = `${name}.bak`;
  for (let n = 2; backup in texts; n++) backup = `${name}.bak${n}`;
  return backup;
}

export function backupNames(name: string, texts: Texts): string[] {
  return Object.keys(texts)
    .filter((other) => other.startsWith(`${name}.bak`))
    .sort();
}
