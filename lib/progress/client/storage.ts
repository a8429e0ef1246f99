import { deleteDB, type IDBPDatabase, openDB } from "idb";
import { storageName } from "@/lib/browser/site-url";
import type { PartialSolution, Rejection } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import type { DraftText, FinishedRun, KeptWhy, StorageProblem } from "@/lib/contract/work";
import type { DailyReviewRecord } from "../daily-review-log";
import type { Item } from "../item-versions";
import type { StageRecord } from "../stage-records";
import {
  itemsDatabaseName,
  attemptsDatabaseName,
  databaseName,
  ownersHere,
  dailyReviewDatabaseName,
  runsDatabaseName,
} from "./database-name";
import type { Version } from "./draft-version";
import { runOutsideCache } from "./outside-cache";
import { limitStall } from "./stall-limit";
import { storageVersion, upgradeStores } from "./storage-upgrade";
import { transact } from "./transaction";
import type { LocalPass, QuizAnswer, StorageKind } from "./types";
import { localKeys } from "./unload-buffer";

/** The record of each IndexedDB store. `synced` means that it need not be sent to the account. */
export interface Stores {
  drafts: Version & {
    lab: string;
    /** Server revision that the text builds on. */ base: number;
    synced: boolean;
  };
  guestDrafts: DraftText & { id: string; lab: string; savedAt: number };
  /** See lib/contract/work-items.ts. */
  items: Item & { synced: boolean };
  /** The earlier versions ("copies") of the drafts. */
  kept: {
    id: string;
    lab: string;
    files: SourceFiles;
    why: KeptWhy;
    savedAt: number;
    synced: boolean;
    /** The other browser in which the text was written, if any. */ browser?: string;
  };
  lessons: { lesson: string; readAt: number; synced: boolean };
  answers: QuizAnswer & { lesson: string; synced: boolean };
  /** Only earlier releases write these. `stored-evidence.ts` reads them as records of `stages`. */
  passes: LocalPass;
  stages: StageRecord & { synced: boolean };
  /** The last run of each lab, and the last partial solution of its finished files that passed. */
  runs: FinishedRun & { lab: string; mix?: PartialSolution; rejection?: Rejection | undefined };
  attempts: Item & { synced: boolean };
  reviews: DailyReviewRecord & { synced: boolean };
  /** This browser's own notes on the review log, which are never synced. */
  reviewNotes: {
    /** The next request for the account's log starts at this time. */
    since?: number;
    /** For each time that is still in the future, when this browser first saw it. */
    noticed?: Readonly<Record<number, number>>;
  };
}
export type StoreName = keyof Stores;
const mainStores: readonly StoreName[] = ["drafts", "kept", "lessons", "answers", "passes"];
/** Stores that were added later are in databases of their own, which are opened when they are needed. */
const laterDatabases: readonly {
  readonly nameOf: (owner: string | null) => string;
  readonly stores: readonly StoreName[];
}[] = [
  { nameOf: runsDatabaseName, stores: ["stages", "runs"] },
  { nameOf: attemptsDatabaseName, stores: ["attempts"] },
  { nameOf: dailyReviewDatabaseName, stores: ["reviews", "reviewNotes"] },
  { nameOf: itemsDatabaseName, stores: ["items", "guestDrafts"] },
];

export const storeNames = [...mainStores, ...laterDatabases.flatMap(({ stores }) => stores)];

/** A lab's draft and copies that are to be written in one step. */
export interface DraftWrite {
  readonly draft?: Stores["drafts"];
  readonly copies?: readonly Stores["kept"][];
}

/** One owner's records in this browser. Each call is atomic. */
export interface Storage {
  readonly kind: StorageKind;
  /** Differs from `kind` if only this store's database failed to open. */
  kindOf(store: StoreName): Promise<StorageKind>;
  get<N extends StoreName>(store: N, key: string): Promise<Stores[N] | undefined>;
  all<N extends StoreName>(store: N): Promise<readonly Stores[N][]>;
  /** The records whose key begins with `name` and a line break. */
  group<N extends StoreName>(store: N, name: string): Promise<readonly Stores[N][]>;
  /** Writes what `change` makes of the record under each key; `undefined` removes it. */
  update<N extends StoreName>(
    store: N,
    keys: string | readonly string[],
    change: (stored: Stores[N] | undefined, key: string) => Stores[N] | undefined,
  ): Promise<void>;
  /** The copies of one lab. */
  copies(lab: string): Promise<readonly Stores["kept"][]>;
  /** Writes what `change` makes of a lab's draft, and copies with it: both are there afterwards, or neither. */
  writeDraft(
    lab: string,
    change: (stored: Stores["drafts"] | undefined) => DraftWrite,
  ): Promise<void>;
  close(): void;
}

const groupRange = (name: string) => IDBKeyRange.bound(`${name}\n`, `${name}\n\uffff`);

/** Opening may have to create the database, which takes longer than a transaction. */
const secondsToOpen = 20;

/**
 * Opens the owner's database. If the browser refuses (private windows, full disks, policies), the
 * records are kept in memory.
 */
export async function openStorage(owner: string | null): Promise<Storage> {
  const main = await openDatabase(databaseName(owner), mainStores);
  return joinDatabases(main, owner);
}

async function openDatabase(name: string, stores: readonly StoreName[]): Promise<Storage> {
  try {
    return onDevice(await connect(name, stores), () => connect(name, stores));
  } catch {
    return inMemory();
  }
}

/** Presents all of an owner's databases as one storage. */
function joinDatabases(main: Storage, owner: string | null): Storage {
  const opened = new Map<string, Promise<Storage>>();
  async function openDatabaseOf(store: StoreName): Promise<Storage> {
    const later = laterDatabases.find(({ stores }) => stores.includes(store));
    if (!later) return main;
    const name = later.nameOf(owner);
    if (!opened.has(name)) opened.set(name, openDatabase(name, later.stores));
    return opened.get(name)!;
  }
  return {
    ...main,
    kindOf: async (store) => (await openDatabaseOf(store)).kind,
    get: async (store, key) => (await openDatabaseOf(store)).get(store, key),
    all: async (store) => (await openDatabaseOf(store)).all(store),
    group: async (store, name) => (await openDatabaseOf(store)).group(store, name),
    update: async (store, key, change) => (await openDatabaseOf(store)).update(store, key, change),
    close() {
      main.close();
      for (const later of opened.values()) void later.then((storage) => storage.close());
    },
  };
}

function connect(name: string, stores: readonly StoreName[]): Promise<IDBPDatabase> {
  const opening = runOutsideCache(() => {
    const result = requestConnection(name, stores);
    // The abandoned connection has to be closed if it opens later.
    const interrupt = (): void => void result.then((db) => db.close()).catch(() => undefined);
    return { result, interrupt };
  });
  return limitStall(opening, secondsToOpen);
}

function requestConnection(name: string, stores: readonly StoreName[]): Promise<IDBPDatabase> {
  return openDB(name, storageVersion, {
    upgrade: (_db, _from, _to, transaction) => void upgradeStores(transaction, stores),
    // A newer version of the site in another tab must not wait for this one.
    blocking: (_from, _to, event) => {
      (event.target as IDBDatabase).close();
    },
  });
}

export function storageProblem(error: unknown): StorageProblem {
  return error instanceof DOMException && error.name === "QuotaExceededError" ? "full" : "refused";
}

/** Forgets everything of an owner on this device. */
export async function deleteStorage(owner: string | null): Promise<void> {
  // Closed pages leave their last edits under keys that name the account.
  for (const key of localKeys(storageName("reconcile")))
    if (owner && key.split(/[:/]/).includes(owner)) localStorage.removeItem(key);
  const all = [databaseName, ...laterDatabases.map(({ nameOf }) => nameOf)];
  await Promise.allSettled(all.map((nameOf) => limitStall(deleteDB(nameOf(owner)))));
}

/** Whether an account has a text of this lab here, which a page that is signed out does not show. */
export async function accountHasDraft(lab: string): Promise<boolean> {
  for (const owner of await ownersHere()) {
    const storage = await openStorage(owner);
    const draft = await storage.get("drafts", lab).catch(() => undefined);
    storage.close();
    if (draft) return true;
  }
  return false;
}

function onDevice(opened: IDBPDatabase, reopen: () => Promise<IDBPDatabase>): Storage {
  let db = opened;
  let closed = false;

  /** Reconnects if the browser has closed the connection, as it does when site data is cleared. */
  async function withConnection<T>(work: (db: IDBPDatabase) => Promise<T>): Promise<T> {
    try {
      return await work(db);
    } catch (error) {
      if (closed || !(error instanceof DOMException) || error.name !== "InvalidStateError")
        throw error;
      db = await reopen();
      return work(db);
    }
  }

  const all = <N extends StoreName>(store: N, range?: IDBKeyRange): Promise<Stores[N][]> =>
    withConnection((connection) =>
      transact(connection, [store], "readonly", (tx) => tx.objectStore(store).getAll(range)),
    );

  return {
    kind: "device",
    kindOf: async () => "device",
    get: (store, key) =>
      withConnection((connection) =>
        transact(connection, [store], "readonly", (tx) => tx.objectStore(store).get(key)),
      ),
    all: (store) => all(store),
    update: (store, keys, change) =>
      withConnection((connection) =>
        transact(connection, [store], "readwrite", async (tx) => {
          const records = tx.objectStore(store);
          const updates = [keys].flat().map(async (key) => {
            const next = change(await records.get(key), key);
            await (next === undefined ? records.delete(key) : records.put(next, key));
          });
          await Promise.all(updates);
        }),
      ),
    group: (store, name) => all(store, groupRange(name)),
    copies: (lab) => all("kept", groupRange(lab)),
    writeDraft: (lab, change) =>
      withConnection((connection) =>
        transact(connection, ["drafts", "kept"], "readwrite", async (tx) => {
          const drafts = tx.objectStore("drafts");
          const kept = tx.objectStore("kept");
          const { draft, copies = [] } = change(await drafts.get(lab));
          await Promise.all([
            draft && drafts.put(draft, lab),
            ...copies.map((copy) => kept.put(copy, copy.id)),
          ]);
        }),
      ),
    close() {
      closed = true;
      db.close();
    },
  };
}

export function inMemory(): Storage {
  const stores = new Map(storeNames.map((name) => [name, new Map<string, unknown>()]));
  const records = <N extends StoreName>(name: N) => stores.get(name) as Map<string, Stores[N]>;
  const group = async <N extends StoreName>(store: N, name: string) =>
    [...records(store)].filter(([key]) => key.startsWith(`${name}\n`)).map(([, record]) => record);
  return {
    kind: "memory",
    kindOf: async () => "memory",
    get: async (store, key) => records(store).get(key),
    all: async (store) => [...records(store).values()],
    async update(store, keys, change) {
      for (const key of [keys].flat()) {
        const next = change(records(store).get(key), key);
        if (next === undefined) records(store).delete(key);
        else records(store).set(key, next);
      }
    },
    group,
    copies: (lab) => group("kept", lab),
    async writeDraft(lab, change) {
      const { draft, copies = [] } = change(records("drafts").get(lab));
      if (draft) records("drafts").set(lab, draft);
      for (const copy of copies) records("kept").set(copy.id, copy);
    },
    close: () => undefined,
  };
}
