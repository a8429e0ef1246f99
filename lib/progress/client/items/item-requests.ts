/** The requests for an account's items. None of them rejects. */
import { accountHeader } from "@/lib/contract/work";
import { itemLimits } from "@/lib/contract/work-items";
import {
  bytesOfItem,
  type Item,
  type ItemExchange,
  itemKeyPattern,
  type ItemListing,
  itemsPerRequest,
  packItem,
} from "../../item-versions";
import { type Answer, call, type Fetch } from "../http";
import type { Refusal } from "./refusals";

export interface ItemRequests {
  list(knownSum: number): Promise<Answer<ItemListing>>;
  read(keys: readonly string[]): Promise<Answer<ItemExchange>>;
  /** @param isLeaving whether the page may be about to close */
  save(items: readonly Item[], isLeaving?: boolean): Promise<Answer<ItemExchange>>;
}

const url = "/api/items";
/** A proxy such as nginx accepts one megabyte by default. */
const batchBytes = 500_000;
/** The requests that outlive a page share 64 kB, and a lab's draft may need most of that. */
const keepaliveBytes = 20_000;

/** Measuring an item copies its text three times, and a send asks for its size more than once. */
const sizes = new WeakMap<Item, number>();

function bytesOf(item: Item): number {
  if (!sizes.has(item)) sizes.set(item, bytesOfItem(packItem(item)));
  return sizes.get(item)!;
}

export function itemRequests(fetcher: Fetch, owner: string): ItemRequests {
  const headers = { [accountHeader]: owner };
  return {
    list: (knownSum) =>
      call(fetcher, "GET", `${url}?sum=${knownSum}`, undefined, { headers, patienceMs: 15_000 }),
    read: (keys) => call(fetcher, "POST", url, { read: keys }, { headers }),
    save(items, isLeaving = false) {
      const isSmall = () => items.reduce((sum, item) => sum + bytesOf(item), 0) < keepaliveBytes;
      const options = { headers, keepalive: isLeaving && isSmall() };
      return call(fetcher, "POST", url, { save: items.map(packItem) }, options);
    },
  };
}

/** The reason why the server would refuse an item whatever else the account holds. */
export function predictRefusal(item: Item): Refusal | undefined {
  if (!itemKeyPattern.test(item.key)) return "rejected";
  return bytesOf(item) > itemLimits.itemBytes ? "too-large" : undefined;
}

/** Splits items into requests. The smallest go first, so a deletion makes room for the others. */
export function splitIntoBatches<Each extends Item>(items: readonly Each[]): Each[][] {
  const sized = items.map((item) => ({ item, bytes: bytesOf(item) }));
  const batches: Each[][] = [];
  let room = 0;
  for (const { item, bytes } of sized.sort((a, b) => a.bytes - b.bytes)) {
    if (bytes > room || batches.at(-1)?.length === itemsPerRequest) {
      batches.push([]);
      room = batchBytes;
    }
    batches.at(-1)!.push(item);
    room -= bytes;
  }
  return batches;
}
