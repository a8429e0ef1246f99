/** Signs data that is derived from signed grades, so that writing to the database forges no pass. */
import { createHmac } from "node:crypto";
import { createJsonReader } from "@/lib/db/json-column";
import type { Result } from "./result";
import type { Attempt, LabSummaries } from "./summary";

/** The values that are stored with a signature. */
export interface Sealed {
  readonly labs: LabSummaries;
  readonly attempts: readonly Attempt[];
  /** By assignment id. */
  readonly archived: Readonly<Record<string, Result>>;
}

/**
 * The signature covers these version numbers, so a higher one makes the stored values invalid. A
 * transcript is then rebuilt. Archived results cannot be, so their version must stay readable.
 */
const formats: Record<keyof Sealed, number> = { labs: 2, attempts: 2, archived: 1 };

const columns = {
  labs: "Transcript.labs",
  attempts: "Transcript.attempts",
  archived: "ArchivedResults.results",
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
