import type { AsPlainObject } from "minisearch";

/**
 * A field's id, followed by the gap between each document's id and the previous one. A term's
 * frequency is usually 1. Any other follows the document's gap as a negative number.
 */
type PackedField = readonly number[];

/** MiniSearch's index with gaps in place of document ids. Small numbers repeat, so they compress much better. */
export interface PackedIndex extends Omit<AsPlainObject, "index" | "documentIds" | "fieldLength"> {
  /** This is a list, because MiniSearch numbers its documents from 0, and we remove none. */
  readonly fieldLength: readonly number[][];
  /** The terms are sorted, because neighbors then begin alike, and compress better. */
  readonly terms: readonly string[];
  /** For each term, the fields in which it occurs. */
  readonly postings: readonly (readonly PackedField[])[];
}

/** Packs an index for download. Each document's id must be its position, so the ids are left out. */
export function packIndex({ index, documentIds: _, ...rest }: AsPlainObject): PackedIndex {
  const sorted = index.toSorted(([a], [b]) => (a < b ? -1 : 1));

  return {
    ...rest,
    fieldLength: Object.values(rest.fieldLength),
    terms: sorted.map(([term]) => term),
    postings: sorted.map(([, fields]) =>
      Object.entries(fields).map(([field, frequencies]) => {
        const packed = [Number(field)];
        let previous = 0;
        // JavaScript lists integer keys in ascending order.
        for (const [id, frequency] of Object.entries(frequencies)) {
          packed.push(Number(id) - previous);
          if (frequency > 1) packed.push(-frequency);
          previous = Number(id);
        }
        return packed;
      }),
    ),
  };
}

/** Restores the form that `MiniSearch.loadJS` reads. */
export function unpackIndex({ terms, postings, ...rest }: PackedIndex): AsPlainObject {
  return {
    ...rest,
    documentIds: Object.fromEntries(rest.fieldLength.map((_, id) => [id, id])),
    fieldLength: Object.fromEntries(rest.fieldLength.entries()),
    index: terms.map((term, i) => [term, Object.fromEntries(postings[i]!.map(unpackField))]),
  };
}

function unpackField([field, ...numbers]: PackedField): [number, Record<string, number>] {
  const frequencies: Record<string, number> = {};
  let id = 0;
  for (const number of numbers) {
    if (number >= 0) id += number;
    frequencies[id] = number >= 0 ? 1 : -number;
  }
  return [field!, frequencies];
}
