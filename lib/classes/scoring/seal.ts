/**
 * Signs the data that is computed from grades and then stored. Grades are signed themselves.
 * Without a signature on this data too, anyone who can write to the database could forge a pass.
 */
import { createHmac } from "node:crypto";
import { createJsonReader } from "@/lib/db/json-column";
import type { KeptWork } from "./kept-work";
import type { Result } from "./result";
import type { Attempt, LabSummaries } from "./summary";

/** The values that are stored with a signature. */
export interface Sealed {
  readonly labs: LabSummaries;
  readonly attempts: readonly Attempt[];
  /** By assignment id. */
  readonly archived: Readonly<Record<string, Result>>;
  readonly kept: KeptWork;
}

export const gradeCacheFormat = 4;

/**
 * The version of each value's format. The signature covers it, so raising a version invalidates the
 * stored values. `labs` and `attempts` are the grade cache, and are then rebuilt from the
 * grades. The others cannot be rebuilt, so their old versions must stay readable.
 */
const formats: Record<keyof Sealed, number> = {
  labs: gradeCacheFormat,
  attempts: gradeCacheFormat,
  archived: 1,
  kept: 1,
};

const columns = {
  labs: "Transcript.labs",
  attempts: "Transcript.attempts",
  archived: "ArchivedResults.results",
  kept: "KeptWork.work",
};

/** The length of a SHA-256 digest in hexadecimal. */
const signatureLength = 64;

const sign = (key: string, owner: string, part: string, format: number, json: string): string =>
  createHmac("sha256", key)
    .update(`reconcile-transcript-${format} ${owner} ${part} `)
    .update(json)
    .digest("hex");

/** Returns the value's signature, followed by its JSON. */
export function seal<Part extends keyof Sealed>(
  key: string,
  owner: string,
  part: Part,
  value: Sealed[Part],
): string {
  const json = JSON.stringify(value);
  return sign(key, owner, part, formats[part], json) + json;
}

/** Returns undefined unless the signature is right. */
export function unseal<Part extends keyof Sealed>(
  key: string,
  owner: string,
  part: Part,
  sealed = "",
  format: number = formats[part],
): Sealed[Part] | undefined {
  const json = sealed.slice(signatureLength);
  if (!sealed.startsWith(sign(key, owner, part, format, json))) return undefined;
  const read = createJsonReader<Sealed[Part]>(columns[part]);
  return read(json);
}
