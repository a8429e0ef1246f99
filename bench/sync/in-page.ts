/** Runs in the browser. Each function returns its time in ms. */
import { openDB } from "idb";
import { addItems, type Entry } from "@/lib/progress/client/items/records";
import { splitIntoBatches } from "@/lib/progress/client/items/item-requests";
import { StoredItems } from "@/lib/progress/client/items/stored-items";
import { browserProgress } from "@/lib/progress/client/progress";
import type { Item } from "@/lib/progress/item-versions";

export interface Account {
  readonly owner: string;
  readonly count: number;
  readonly characters: number;
}

function makeEntries({ count, characters }: Account): Entry[] {
  const line = (): string => `name: ${Math.random().toString(36).slice(2).padEnd(12, "x")}\n`;
  const makeText = (): string => Array.from({ length: characters / 20 }, line).join("");
  return Array.from({ length: count }, (_, n) => [`file/${n}.yaml`, makeText()]);
}

async function time(act: () => Promise<void>): Promise<number> {
  const begun = performance.now();
  await act();
  return performance.now() - begun;
}

const recordsOf = ({ owner }: Account) =>
  browserProgress(owner, { ownsGuestWork: async () => false });

/** Adds the items as a work file does, and sends them. */
function upload(account: Account): Promise<number> {
  const entries = makeEntries(account);
  const progress = recordsOf(account);
  return time(async () => {
    await addItems(await progress.opened, entries);
    const { isSent } = await progress.accountItems!.exchange();
    if (!isSent) throw new Error("The account lacks some of the items.");
  });
}

/** Fetches the items into a new browser, while a page shows them. */
function download(account: Account): Promise<number> {
  const progress = recordsOf(account);
  const items = new StoredItems(async () => progress);
  const isComplete = (): boolean => Object.keys(items.state().texts).length === account.count;
  return time(() => new Promise((resolve) => items.subscribe(() => isComplete() && resolve())));
}

async function openPlainStore() {
  const db = await openDB("floor", 1, { upgrade: (made) => void made.createObjectStore("items") });
  async function put(batch: readonly Item[]): Promise<void> {
    const { store, done } = db.transaction("items", "readwrite", { durability: "strict" });
    await Promise.all([...batch.map((item) => store.put(item, item.key)), done]);
  }
  return { db, put };
}

/** Stores each batch, sends it, and notes that it was sent. */
async function uploadFloor(account: Account): Promise<number> {
  const items = makeEntries(account).map(([key, text]) => ({ key, text, lineage: {}, savedAt: 0 }));
  const batches = splitIntoBatches(items);
  const { put } = await openPlainStore();
  return time(async () => {
    for (const batch of batches) {
      await put(batch);
      await fetch("/items", { method: "POST", body: JSON.stringify(batch) });
      await put(batch);
    }
  });
}

/** Fetches and stores each batch, and reads all items once. */
async function downloadFloor(): Promise<number> {
  const { db, put } = await openPlainStore();
  return time(async () => {
    for (let number = 0; ; number++) {
      const batch = (await (await fetch(`/items/${number}`)).json()) as Item[];
      if (batch.length === 0) return void (await db.getAll("items"));
      await put(batch);
    }
  });
}

export const steps = { upload, download, uploadFloor, downloadFloor };
