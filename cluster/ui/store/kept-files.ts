import type { Input } from "@/lib/contract/recording";
import type { StorageProblem } from "@/lib/contract/work";
import { itemPrefix, itemsUnder, type WorkItems } from "@/lib/contract/work-items";
import { manifests } from "@/cluster/tools/terminal/manifests";

export type Files = Readonly<Record<string, string>>;

/** The files that last only as long as the page, and why. */
export interface UnsavedFiles {
  readonly reason: StorageProblem;
  readonly names: readonly string[];
}

export const changedFrom = (before: Files, files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([name, text]) => before[name] !== text));

/** The input that turns one set of files into another. Undefined if they are the same. */
export function saveBetween(before: Files, after: Files): Input | undefined {
  const files = changedFrom(before, after);
  const removed = Object.keys(before).filter((name) => !Object.hasOwn(after, name));
  if (removed.length > 0) return { type: "save", files, removed };

  return Object.keys(files).length > 0 ? { type: "save", files } : undefined;
}

export const omitFiles = (files: Files, names: readonly string[]): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !names.includes(name)));

/** The shipped files, with those that the student has written or changed. */
export function keptFiles(items: WorkItems): Files {
  return { ...manifests, ...itemsUnder(itemPrefix.file, items.state().texts) };
}

/** Stores the files that differ from the shipped ones. Null removes a file, or the edits of a shipped one. */
export function keepFiles(
  items: WorkItems,
  changed: Readonly<Record<string, string | null>>,
): void {
  const changes = Object.entries(changed).map(
    ([name, text]) => [itemPrefix.file + name, text === manifests[name] ? null : text] as const,
  );
  items.set(Object.fromEntries(changes));
}

export function unsavedFiles(items: WorkItems): UnsavedFiles | undefined {
  const problems = itemsUnder(itemPrefix.file, items.state().problems);
  const [reason] = Object.values(problems);
  return reason && { reason, names: Object.keys(problems) };
}
