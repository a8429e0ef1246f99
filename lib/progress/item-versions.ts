/** An item has versions like a draft of one file. Browsers and the server share these definitions. */
import { fingerprint } from "@/lib/contract/fingerprint";
import { compareVersions, type Order, type Version } from "./client/draft-version";
import type { Lineage } from "./lineage";

export interface Item {
  readonly key: string;
  /** A deleted item stays as null, so that its deletion reaches the other browsers. */
  readonly text: string | null;
  readonly lineage: Lineage;
  /** When the text was written, by its browser's clock. It is 0 if that is unknown. */
  readonly savedAt: number;
}

/** An item in a request or a response. Its text is JSON, because a file may have any character. */
export interface PackedItem extends Item {
  readonly text: string;
}

/** The response of `GET /api/items`. The checksums are left out if their sum is the known one. */
export interface ItemListing {
  readonly checksums?: readonly (readonly [key: string, checksum: number])[];
}

/** The response of `POST /api/items`. An item that it does not mention can be requested again. */
export interface ItemExchange {
  readonly saved: readonly string[];
  /** These keys were not saved, because the account is full. */
  readonly withoutRoom: readonly string[];
  /** The account's versions of the requested items, and of those that a save could not replace. */
  readonly items: readonly PackedItem[];
}

export const itemsPerRequest = 100;
/** PostgreSQL can store and index a key of this form. */
export const itemKeyPattern = /^[^\0\p{Cs}]{1,500}$/u;

export const packItem = ({ key, text, lineage, savedAt }: Item): PackedItem => ({
  key,
  text: JSON.stringify(text),
  lineage,
  savedAt,
});

export const unpackItem = (item: PackedItem): Item => ({
  ...item,
  text: JSON.parse(item.text) as string | null,
});

export const bytesOfItem = (item: PackedItem): number =>
  new TextEncoder().encode(JSON.stringify(item)).length;

export const toVersion = ({ text, lineage, savedAt }: Item): Version => ({
  files: text === null ? {} : { text },
  lineage,
  savedAt,
});

export const compareItems = (a: Item | undefined, b: Item | undefined): Order =>
  compareVersions(a && toVersion(a), b && toVersion(b));

/** Identifies a version of an item, in 31 bits. */
export function checksumOf({ key, lineage }: Item): number {
  const edits = Object.entries(lineage).sort(([a], [b]) => (a < b ? -1 : 1));
  return Number.parseInt(fingerprint(JSON.stringify([key, edits])), 36) >>> 1;
}
