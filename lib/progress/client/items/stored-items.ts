import { randomId } from "@/lib/browser/random-id";
import { Listeners } from "@/lib/browser/store";
import type { StorageProblem } from "@/lib/contract/work";
import { type ItemsState, noItems, type WorkItems } from "@/lib/contract/work-items";
import { compareItems } from "../../item-versions";
import { newWriter } from "../device";
import { askForLastingStorage } from "../lasting-storage";
import { isOwnerCurrent, subscribeToOwner } from "../page-owner";
import type { OwnedProgress } from "../progress";
import { hookPage } from "../save-triggers";
import { type Storage, storageProblem } from "../storage";
import type { AccountItems } from "./account-items";
import { claimItems, unclaimedKeys } from "./from-local-storage";
import { editItem, mergeItem, type StoredItem } from "./merge";
import { entriesOf, itemsChannel } from "./records";
import { bufferPrefix, recoverItems } from "./recover";

type Records = Pick<OwnedProgress, "owner" | "opened" | "accountItems">;

/** An owner's items as one page sees them. All tabs share their storage. */
export class StoredItems implements WorkItems {
  readonly #open: () => Promise<Records>;
  readonly #listeners = new Listeners();
  /** The changes that the storage does not have yet. */
  readonly #pending = new Map<string, StoredItem>();
  readonly #problems = new Map<string, { problem: StorageProblem; item: StoredItem }>();
  #stored = new Map<string, StoredItem>();
  /** The name under which this page stamps edits. */
  #writer: string | undefined;
  #account: AccountItems | undefined;
  #hasWaitedForAccount = false;
  #isLoaded = false;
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
      if (text === (this.#state.texts[key] ?? null)) continue;
      const shown = this.#pending.get(key) ?? this.#stored.get(key);
      const edit = editItem(key, text, shown?.lineage, (this.#writer ??= newWriter()));
      this.#pending.set(key, edit);
      this.#account?.sendSoon([edit]);
    }
    if (this.#pending.size === 0) return;
    this.#publish();
    void this.sync();
  }

  claim(): void {
    this.#syncing = this.#syncing.then(async () => {
      await claimItems(await (await this.#open()).opened);
      this.#unclaimed = unclaimedKeys();
      void this.#account?.exchange();
    });
    void this.sync();
  }

  /** Reads other tabs' changes, and writes this page's. Calls run one after another, and never reject. */
  sync(): Promise<void> {
    return (this.#syncing = this.#syncing.then(async () => {
      const { owner, opened, accountItems } = await this.#open();
      const storage = await opened;
      if (owner !== this.#owner) {
        await recoverItems(storage, owner);
        this.#unclaimed = unclaimedKeys();
        this.#stored.clear();
        for (const [key, { item }] of this.#problems)
          if (!this.#pending.has(key)) this.#pending.set(key, item);
        this.#account = accountItems;
        void this.#waitForAccount();
      }
      const isLoaded = this.#isLoaded || !accountItems || this.#hasWaitedForAccount;
      // An edit builds on the version that the page has shown, so it is written before the next read.
      await this.#write(storage);
      await this.#read(storage);
      this.#owner = owner;
      this.#isLoaded = isLoaded;
      this.#publish();
    }));
  }

  /** The account's text may be newer, and typing into an old one would cause a conflict. */
  async #waitForAccount(): Promise<void> {
    if (!this.#account) return;
    await this.#account.waitForAccount();
    this.#hasWaitedForAccount = true;
    await this.sync();
  }

  #start(): void {
    const readAgain = (): void => void (isOwnerCurrent() && this.sync());
    const holdsWork = (): boolean => this.#listProblems().length > 0;
    this.#channel = itemsChannel();
    this.#channel.onmessage = readAgain;
    subscribeToOwner(readAgain);
    hookPage({
      leave: () => this.#writeUnloadBuffer(),
      comeBack: () => {
        readAgain();
        if (isOwnerCurrent()) void this.#account?.exchange();
      },
      check: () => this.#problems.size > 0 && readAgain(),
      holdsWork,
      send: async () => {
        await this.sync();
        await this.#account?.send();
        return !holdsWork();
      },
      survivesLinks: true,
    });
    void this.sync();
  }

  async #read(storage: Storage): Promise<void> {
    const items = await storage.all("items").catch(() => undefined);
    if (!items) return;
    const before = this.#stored;
    this.#stored = new Map(items.map((item) => [item.key, item]));
    // Until an edit is written, the page needs the text that it replaces.
    for (const key of this.#pending.keys()) {
      if (before.has(key)) this.#stored.set(key, before.get(key)!);
      else this.#stored.delete(key);
    }
    // The browser has deleted the database if it lacks a version that it had.
    const lost = [...before.values()].filter((item) =>
      ["newer", "diverged"].includes(compareItems(item, this.#stored.get(item.key))),
    );
    for (const item of lost) this.#pending.set(item.key, item);
    for (const { key } of lost) this.#stored.delete(key);
    if (lost.length > 0) await this.#write(storage);
  }

  async #write(storage: Storage): Promise<void> {
    if (this.#pending.size === 0) return;
    const isRefused = (await storage.kindOf("items")) === "memory";
    for (const [key, item] of new Map(this.#pending)) {
      try {
        const records = await mergeItem(storage, item, this.#stored.get(key)?.text);
        this.#account?.sendSoon(records);
        // A later edit was typed over this text, even if it has just lost a conflict.
        const isLatest = this.#pending.get(key) === item;
        this.#stored.set(key, isLatest ? records[0] : item);
        if (isLatest) this.#pending.delete(key);
        if (isRefused) this.#problems.set(key, { problem: "refused", item });
        else this.#problems.delete(key);
        this.#channel?.postMessage("");
        void askForLastingStorage();
      } catch (error) {
        this.#problems.set(key, { problem: storageProblem(error), item });
      }
    }
    if (this.#bufferKey) this.#writeUnloadBuffer();
  }

  /** An edit that the account has is safe, whatever the storage does. */
  #listProblems(): [key: string, problem: StorageProblem][] {
    return [...this.#problems]
      .filter(([, { item }]) => !this.#account?.has(item))
      .map(([key, { problem }]) => [key, problem]);
  }

  /** A closing page has no time for the database, but localStorage writes at once. */
  #writeUnloadBuffer(): void {
    if (this.#owner === undefined) return;
    const refused = [...this.#problems.values()].map(({ item }) => item);
    const unstored = [...new Set([...refused, ...this.#pending.values()])];
    try {
      if (this.#bufferKey) localStorage.removeItem(this.#bufferKey);
      this.#bufferKey = unstored.length > 0 ? bufferPrefix(this.#owner) + randomId() : undefined;
      if (this.#bufferKey) localStorage.setItem(this.#bufferKey, JSON.stringify(unstored));
    } catch {
      // Without room here, the change depends on the write to the database.
    }
  }

  #texts(): Record<string, string> {
    return Object.fromEntries(entriesOf(new Map([...this.#stored, ...this.#pending]).values()));
  }

  #publish(): void {
    this.#state = {
      isLoaded: this.#isLoaded,
      texts: this.#texts(),
      problems: Object.fromEntries(this.#listProblems()),
      unclaimed: this.#unclaimed,
    };
    this.#listeners.notify();
  }
}
