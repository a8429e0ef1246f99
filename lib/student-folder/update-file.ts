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
}

/** The local text's relation to the account. */
interface Origin {
  /** Whether it is a draft of the account's, which the student has not edited here. */
  readonly isDraft: boolean;
  /** Whether the account stores it, and the incoming text is to succeed it. */
  readonly isSuperseded: boolean;
}

/** Whether the local text has all the edits of the incoming one. */
export function isUpToDate({ local, incoming, base, starters }: FileTexts): boolean {
  return (base === undefined ? starters : [base]).some((each) => hasEdits(local, each, incoming));
}

/** Returns the file's new text, or undefined if any choice would lose an edit. */
export function updateFile(
  texts: FileTexts,
  { isDraft, isSuperseded }: Origin,
): string | undefined {
  const { local, incoming, base } = texts;
  // Without a base, a line that only the incoming text has may have been deleted in the folder.
  const areEditsKnown = base !== undefined || isDraft;
  if (areEditsKnown && isUpToDate({ ...texts, local: incoming, incoming: local })) return incoming;
  // Without a base, a text that the account has superseded may only look like the newer one.
  if (isUpToDate(texts) && (base !== undefined || !isSuperseded)) return local;

  // With a base, dates prove nothing: a draft saved after a submission may hold an older attempt.
  if (base !== undefined) return mergeEdits(local, base, incoming);
  return isSuperseded ? incoming : undefined;
}
