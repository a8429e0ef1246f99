/** A person's smaller pieces of work. Each is a text under a key, which follows their account as a draft does. */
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
  /** A student's copy of a test, by `lab/test`. */
  scratch: "scratch/",
  /** A file in the cluster's terminal. */
  file: "file/",
  /** A file in the Source tab of homework or an exam. */
  source: "source/",
  /** A command or an edit that the student is still typing in an exam. */
  typed: "typed/",
  /** A sitting of the practice exam as JSON, by its id. */
  practice: "practice/",
  /** Only {@link practicedKey}. */
  practiced: "practiced/",
  /** A choice, such as the track. Of two conflicting ones, only the later is kept. */
  choice: "choice/",
  /** A practice attempt at a mission. Pages use these through `AttemptStorage`. */
  attempt: "attempt/",
} as const;

/** An account holds this much of one item, and of all of them. Anything more stays in the browser. */
export const itemLimits = { itemBytes: 5_000_000, accountBytes: 50_000_000 } as const;

/** The key of the comma-separated ids of the previous practice exam's missions and generators. */
export const practicedKey = `${itemPrefix.practiced}last`;

/** The key of the language that the reader compares TypeScript with. */
export const knownLanguageKey = `${itemPrefix.choice}known-language`;

/** The key of the id of the reader who has agreed to start a lab's "Break it". A guest cannot agree for an account. */
export const breakItKey = (lab: string): string => `${itemPrefix.choice}break-it/${lab}`;

/** The key of the completed attempt that was last sent for verification without the mission's page. */
export const sentAttemptKey = (mission: string): string =>
  `${itemPrefix.choice}sent-attempt/${mission}`;

type Texts = Readonly<Record<string, string>>;

export interface ItemsState {
  /** Until then, `texts` may lack what the owner did in another browser. */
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

/** The name for another version of a text. Their numbers start at 1. */
export const backupName = (name: string, number: number): string =>
  `${name}.bak${number > 1 ? number : ""}`;

export function freeBackupName(name: string, texts: Texts): string {
  let number = 1;
  while (backupName(name, number) in texts) number++;
  return backupName(name, number);
}

export function backupNames(name: string, texts: Texts): string[] {
  return Object.keys(texts)
    .filter((other) => other.startsWith(`${name}.bak`))
    .sort();
}
