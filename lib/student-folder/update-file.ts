/** Decides what `reconcile get` does with a file of the student's. */
import { hasEdits, mergeEdits } from "./edits";

export interface FileTexts {
  /** The text in the folder. */
  readonly local: string;
  /** The text in the version that is fetched from the account. */
  readonly incoming: string;
  /** A text from which both were written, if one is known. */
  readonly base: string | undefined;
  /** The starter in each language. */
  readonly starters: readonly string[];
  /** Whether the account stores the local text, and the incoming one is to succeed it. */
  readonly isSuperseded: boolean;
}

/** Whether the local text has all the edits of the incoming one. */
export function isUpToDate({
  local,
  incoming,
  base,
  starters,
}: Omit<FileTexts, "isSuperseded">): boolean {
  return (base === undefined ? starters : [base]).some((each) => hasEdits(local, each, incoming));
}

/** Returns the file's new text, or undefined if any choice would lose an edit. */
export function updateFile(texts: FileTexts): string | undefined {
  const { local, incoming, base, isSuperseded } = texts;
  if (isUpToDate({ ...texts, local: incoming, incoming: local })) return incoming;
  // Without a base, a text that the account has superseded may only look like the newer one.
  if (isUpToDate(texts) && (base !== undefined || !isSuperseded)) return local;

  const merged = base === undefined ? undefined : mergeEdits(local, base, incoming);
  return merged ?? (isSuperseded ? incoming : undefined);
}
