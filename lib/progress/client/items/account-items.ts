/** Decides when an account's items in this browser are merged with those on the server. */
import {
  checksumOf,
  compareItems,
  type Item,
  type ItemExchange,
  itemsPerRequest,
  unpackItem,
} from "../../item-versions";
import type { Answer } from "../http";
import { hookPage, saveDelays, timer } from "../save-triggers";
import { refusalStatuses } from "../send-to-account";
import type { Storage } from "../storage";
import { type ItemRequests, predictRefusal, splitIntoBatches } from "./item-requests";
import { mergeBatch, type StoredItem } from "./merge";
import { announceItems } from "./records";
import { type Refusal, type Refusals, refusedItems } from "./refusals";

/** The parts of a page that open within this time share one check of the account. */
export const sharedCheckMs = 2_000;
/** A part that shows items opens after this time, even if the account has not responded. */
const waitForAccountMs = 3_000;
/** The merge of a conflict is sent too, and may meet another conflict. */
const roundsPerSend = 4;

export interface Exchanged {
  /** Whether this browser has all of the account's items. */
  readonly isFetched: boolean;
  /** Whether the account has all of this browser's. */
  readonly isSent: boolean;
  /** How many of them it has refused. */
  readonly refused: number;
}

export class AccountItems {
  readonly #opened: Promise<Storage>;
  readonly #requests: ItemRequests;
  readonly #onChange: (() => void) | undefined;
  /** The latest version of each item that this page is to send. The storage may lack it. */
  readonly #unsent = new Map<string, Item>();
  /** Those of them that wait for an edit, a deletion or the next page. */
  readonly #refused = new Map<string, Refusal>();
  readonly #accepted = new WeakSet<Item>();
  readonly #timer = timer(() => void this.send());
  #queue: Promise<unknown> = Promise.resolve();
  #fetchedAt = -Infinity;
  /** The sum of the account's checksums at the last complete fetch. */
  #fetchedSum = 0;
  #checking: Promise<unknown> | undefined;
  #isHooked = false;

  /** @param onChange runs when items from the account have been stored */
  constructor(opened: Promise<Storage>, requests: ItemRequests, onChange?: () => void) {
    this.#opened = opened;
    this.#requests = requests;
    this.#onChange = onChange;
  }

  /** Whether this page has saved this very version to the account. */
  has(item: Item): boolean {
    return this.#accepted.has(item);
  }

  /** Sends edits once the student pauses, or leaves the page. */
  sendSoon(items: readonly StoredItem[]): void {
    this.#note(items);
    if (items.some(({ text }) => text === null)) this.#refused.clear();
    if (items.some(({ synced }) => !synced)) this.#timer.postpone(saveDelays.send);
  }

  /** Sends edits with the next ones, or when the student leaves the page. */
  sendLater(items: readonly StoredItem[]): void {
    this.#note(items);
  }

  /** Sends this page's edits now. Resolves to whether the account has them, and never rejects. */
  send(): Promise<boolean> {
    return this.#enqueue(() => this.#sendUnsent());
  }

  /**
   * Fetches the account's changes, and sends all that it lacks. Never rejects.
   * @param maxAgeMs skips the fetch if the last one is that recent
   */
  async exchange(maxAgeMs = 0): Promise<Exchanged> {
    const isFetched = await this.#fetch(maxAgeMs);
    const isSent = (await this.send()) && isFetched !== undefined;
    return { isFetched: isFetched === true, isSent, refused: this.#listRefusals().length };
  }

  /** Resolves when the storage has the account's items, or the account has taken too long. */
  waitForAccount(): Promise<void> {
    return waitBriefly(this.#fetch(sharedCheckMs));
  }

  /** As `waitForAccount`, for a page that keeps asking. It reads the storage only if the account has changed. */
  checkAccount(): Promise<void> {
    this.#checking ??= this.#requests
      .list(this.#fetchedSum)
      .then((listing) => listing.kind === "ok" && listing.value.checksums && this.#fetch(0))
      .finally(() => (this.#checking = undefined));
    return waitBriefly(this.#checking);
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = Promise.allSettled([result]);
    return result;
  }

  #note(items: readonly StoredItem[]): void {
    for (const item of items) {
      const order = compareItems(item, this.#unsent.get(item.key));
      if (item.synced || order === "same" || order === "older") continue;
      this.#unsent.set(item.key, item);
      this.#refused.delete(item.key);
    }
    if (this.#isHooked || this.#unsent.size === 0) return;
    this.#isHooked = true;
    hookPage({
      leave: () => this.#sendOnLeaving(),
      comeBack: () => void this.send(),
      send: () => this.send(),
      holdsWork: () => false,
      survivesLinks: true,
    });
  }

  /** Resolves to whether the account responded, or to undefined if the storage failed. */
  #fetch(maxAgeMs: number): Promise<boolean | undefined> {
    return this.#enqueue(async () => {
      const storage = await this.#opened;
      const stored = [...(await storage.all("items")), ...(await storage.all("attempts"))];
      this.#note(stored);
      if (Math.abs(Date.now() - this.#fetchedAt) < maxAgeMs) return true;
      const isFetched = await this.#fetchChanges(stored);
      if (isFetched) this.#fetchedAt = Date.now();
      return isFetched;
    }).catch(() => undefined);
  }

  async #fetchChanges(stored: readonly StoredItem[]): Promise<boolean> {
    const known = new Map(stored.map((item) => [item.key, checksumOf(item)]));
    const listing = await this.#requests.list(sumOf(known));
    if (listing.kind !== "ok") return false;
    const inAccount = new Map(listing.value.checksums ?? known);
    // The account lacks an item that it once had if a backup was restored.
    const missing = stored.filter(({ key }) => !inAccount.has(key));
    this.#note(missing.map((item) => ({ ...item, synced: false })));
    const changed = [...inAccount].filter(([key, checksum]) => known.get(key) !== checksum);
    const wanted = new Set(changed.map(([key]) => key));
    const isFetched = await this.#fetchItems(wanted);
    if (isFetched) this.#fetchedSum = sumOf(inAccount);
    return isFetched;
  }

  async #fetchItems(wanted: Set<string>): Promise<boolean> {
    let taken = 0;
    let announced = 0;
    const readNext = () =>
      wanted.size > 0 ? this.#requests.read([...wanted].slice(0, itemsPerRequest)) : undefined;
    try {
      let answer = await readNext();
      while (answer) {
        if (answer.kind !== "ok" || answer.value.items.length === 0) return false;
        taken++;
        for (const { key } of answer.value.items) wanted.delete(key);
        // The next batch is on its way while this one is stored.
        const next = readNext();
        await this.#take(answer.value);

        // Each announcement makes every tab read all items, so they become rarer as more arrive.
        if (taken >= 8 * announced) {
          announced = taken;
          this.#announce();
        }
        answer = await next;
      }
      return true;
    } finally {
      if (taken > announced) this.#announce();
    }
  }

  /** Merges the account's versions into the storage. */
  async #take({ items }: ItemExchange): Promise<void> {
    const batch = items.map((item) => ({ ...unpackItem(item), synced: true }));
    const merge = await mergeBatch(await this.#opened, batch);
    for (const item of batch) {
      const records = await merge(item);
      const order = compareItems(this.#unsent.get(item.key), records[0]);
      if (order === "same" || order === "older") this.#unsent.delete(item.key);
      this.#note(records);
    }
  }

  #announce(): void {
    announceItems();
    this.#onChange?.();
  }

  #listSendable(): Item[] {
    for (const item of this.#unsent.values()) {
      const refusal = this.#refused.get(item.key) ?? predictRefusal(item);
      if (refusal) this.#refused.set(item.key, refusal);
    }
    return [...this.#unsent.values()].filter(({ key }) => !this.#refused.has(key));
  }

  async #sendUnsent(): Promise<boolean> {
    this.#timer.stop();
    let outcome: Outcome = "conflict";
    for (let round = 0; round < roundsPerSend && outcome === "conflict"; round++)
      outcome = await this.#saveAll(this.#listSendable()).catch(() => "failed" as const);
    if (outcome === "failed" || outcome === "conflict") this.#timer.start(saveDelays.retry);
    refusedItems.publish(this.#listRefusals());
    return this.#unsent.size === 0;
  }

  async #saveAll(items: readonly Item[]): Promise<Outcome> {
    const receipts: Promise<boolean>[] = [];
    const waiting = splitIntoBatches(items);
    for (let batch = waiting.shift(); batch; batch = waiting.shift()) {
      // A batch is on its way while the previous one's receipt is stored.
      const [answer] = await Promise.all([this.#requests.save(batch), receipts.at(-1)]);
      if (answer.kind === "ok") receipts.push(this.#applyReceipt(batch, answer.value));
      else if (answer.kind === "offline" || !refusalStatuses.includes(answer.status))
        return isSignedOut(answer) ? "signed-out" : "failed";
      else if (batch.length === 1) this.#refuse(batch[0]!, "rejected");
      else waiting.unshift(batch.splice(0, batch.length >> 1), batch);
    }
    return (await Promise.all(receipts)).includes(true) ? "conflict" : "done";
  }

  /** Returns whether the account had other versions of some of the items. */
  async #applyReceipt(sent: readonly Item[], receipt: ItemExchange): Promise<boolean> {
    const saved: StoredItem[] = [];
    for (const item of sent) {
      if (receipt.withoutRoom.includes(item.key)) this.#refuse(item, "account-full");
      if (!receipt.saved.includes(item.key)) continue;
      this.#accepted.add(item);
      if (this.#unsent.get(item.key) === item) this.#unsent.delete(item.key);
      saved.push({ ...item, synced: true });
    }
    const merge = await mergeBatch(await this.#opened, saved);
    // If the storage is full, a later page finds that the account has the item.
    for (const item of saved) await merge(item).catch(() => undefined);

    await this.#take(receipt);
    if (receipt.items.length > 0) this.#announce();
    return receipt.saved.length + receipt.withoutRoom.length < sent.length;
  }

  #listRefusals(): Refusals {
    return [...this.#refused].filter(([key]) => this.#unsent.has(key));
  }

  #refuse(item: Item, refusal: Refusal): void {
    if (this.#unsent.get(item.key) === item) this.#refused.set(item.key, refusal);
  }

  /** This request cannot wait for an open one. If the page stays, its next request repeats it. */
  #sendOnLeaving(): void {
    const [batch] = splitIntoBatches(this.#listSendable());
    if (batch) void this.#requests.save(batch, true);
  }
}

type Outcome = "done" | "conflict" | "failed" | "signed-out";

const sumOf = (checksums: ReadonlyMap<string, number>): number =>
  [...checksums.values()].reduce((a, b) => a + b, 0);

async function waitBriefly(request: Promise<unknown>): Promise<void> {
  await Promise.race([request, new Promise((resolve) => setTimeout(resolve, waitForAccountMs))]);
}

const isSignedOut = (answer: Answer<unknown>): boolean =>
  answer.kind === "problem" && answer.status === 401;
