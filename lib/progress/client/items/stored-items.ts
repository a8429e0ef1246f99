import { randomId } from "@/lib/browser/random-id";
import { Listeners } from "@/lib/browser/store";
import type { StorageProblem } from "@/lib/contract/work";
import { type ItemsState, noItems, type WorkItems } from "@/lib/contract/work-items";
import { askForLastingStorage } from "../lasting-storage";
import { isOwnerCurrent, subscribeToOwner } from "../page-owner";
import type { OwnedProgress } from "../progress";
import { hookPage } from "../save-triggers";
import { type Storage, storageProblem } from "../storage";
import { entriesOf, type Item, itemsChannel, mergeEntry } from "./records";
import { claimItems, unclaimedKeys } from "./from-local-storage";
import { bufferPrefix, recoverItems } from "./recover";

type Records = Pick<OwnedProgress, "owner" | "opened">;

/** An owner's items as one page sees them. All tabs share their storage. */
export class StoredItems implements WorkItems {
  readonly #open: () => Promise<Records>;
  readonly #listeners = new Listeners();
  /** The changes that the storage does not have yet. */
  readonly #pending = new Map<string, Item>();
  readonly #problems = new Map<string, StorageProblem>();
  #stored = new Map<string, Item>();
  #unclaimed: readonly string[] = [];
  #state = noItems;
  #owner: string | null | undefined;
  #channel: BroadcastChannel | undefined;
  #bufferKey: string | undefined;
  #syncing = Promise.resolve();

  /** @param open opens the records of the page's owner, who changes when a guest signs in */
  constructor(open: () => Promise<Records>) {
    this.#open = open;
  }

  readonly state = (): ItemsState => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    if (!this.#channel) this.#start();
    return this.#listeners.subscribe(listener);
  };

  set(changes: Readonly<Record<string, string | null>>): void {
    for (const [key, text] of Object.entries(changes)) {
      if (text !== (this.#state.texts[key] ?? null))
        this.#pending.set(key, { key, text, savedAt: Date.now() });
    }
    if (this.#pending.size === 0) return;
    this.#publish();
    void this.sync();
  }

  claim(): void {
    this.#syncing = this.#syncing.then(async () => {
      await claimItems(await (await this.#open()).opened);
      this.#unclaimed = unclaimedKeys();
    });
    void this.sync();
  }

  /** Reads other tabs' changes, and writes this page's. Calls run one after another, and never reject. */
  sync(): Promise<void> {
    return (this.#syncing = this.#syncing.then(async () => {
      const { owner, opened } = await this.#open();
      const storage = await opened;
      if (owner !== this.#owner) {
        await recoverItems(storage, owner);
        this.#unclaimed = unclaimedKeys();
        this.#stored.clear();
      }
      this.#mergeStored(await storage.all("items").catch(() => []));
      this.#owner = owner;
      await this.#write(storage);
      this.#publish();
    }));
  }

  #start(): void {
    const comeBack = (): void => void (isOwnerCurrent() && this.sync());
    const holdsWork = (): boolean => this.#problems.size > 0;
    this.#channel = itemsChannel();
    this.#channel.onmessage = comeBack;
    subscribeToOwner(comeBack);
    hookPage({
      leave: () => this.#writeUnloadBuffer(),
      comeBack,
      check: () => holdsWork() && comeBack(),
      holdsWork,
      send: async () => {
        await this.sync();
        return !holdsWork();
      },
      survivesLinks: true,
    });
    void this.sync();
  }

  /** Takes over the items that were just read from the storage, and adapts the pending changes. */
  #mergeStored(items: readonly Item[]): void {
    const before = this.#stored;
    this.#stored = new Map(items.map((item) => [item.key, item]));
    // The browser has deleted the database.
    for (const [key, item] of before)
      if (!this.#stored.has(key) && !this.#pending.has(key)) this.#pending.set(key, item);
    // A change must not replace a text that this page has never shown.
    for (const { key, text: stored } of items) {
      const item = this.#pending.get(key);
      if (!item || stored === null || stored === before.get(key)?.text) continue;
      this.#pending.delete(key);
      this.#problems.delete(key);
      if (item.text === null) continue;
      const [name, text] = mergeEntry([key, item.text], this.#texts());
      this.#pending.set(name, { ...item, key: name, text });
    }
  }

  async #write(storage: Storage): Promise<void> {
    const isRefused = (await storage.kindOf("items")) === "memory";
    for (const [key, item] of new Map(this.#pending)) {
      let isOvertaken = false;
      // Another page may have written since the last read. The next sync then keeps both texts.
      const change = (latest: Item | undefined): Item | undefined => {
        isOvertaken =
          typeof latest?.text === "string" && latest.text !== this.#stored.get(key)?.text;
        return isOvertaken ? latest : item;
      };
      const problem = isRefused
        ? "refused"
        : await storage.update("items", key, change).catch(storageProblem);
      if (problem) {
        this.#problems.set(key, problem);
        continue;
      }
      if (isOvertaken) continue;
      this.#problems.delete(key);
      this.#stored.set(key, item);
      if (this.#pending.get(key) === item) this.#pending.delete(key);
      this.#channel?.postMessage("");
      void askForLastingStorage();
    }
    if (this.#bufferKey) this.#writeUnloadBuffer();
  }

  /** A closing page has no time for the database, but localStorage writes at once. */
  #writeUnloadBuffer(): void {
    if (this.#owner === undefined) return;
    try {
      if (this.#bufferKey) localStorage.removeItem(this.#bufferKey);
      this.#bufferKey = this.#pending.size > 0 ? bufferPrefix(this.#owner) + randomId() : undefined;
      if (this.#bufferKey)
        localStorage.setItem(this.#bufferKey, JSON.stringify([...this.#pending.values()]));
    } catch {
      // Without room here, the change depends on the write to the database.
    }
  }

  #texts(): Record<string, string> {
    return Object.fromEntries(entriesOf(new Map([...this.#stored, ...this.#pending]).values()));
  }

  #publish(): void {
    this.#state = {
      isLoaded: this.#owner !== undefined,
      texts: this.#texts(),
      problems: Object.fromEntries(this.#problems),
      unclaimed: this.#unclaimed,
    };
    this.#listeners.notify();
  }
}
