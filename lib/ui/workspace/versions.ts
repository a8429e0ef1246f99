import type { SourceFiles } from "@/lib/contract/report";
import type { DraftConflict, KeptCopy } from "@/lib/contract/work";

/** How many lines of a text another one lacks, wherever they stand. */
export function linesOnlyIn(text: string, other: string): number {
  const there = new Map<string, number>();
  for (const line of other.split("\n")) there.set(line, (there.get(line) ?? 0) + 1);
  return text.split("\n").filter((line) => {
    const left = there.get(line) ?? 0;
    if (left > 0) there.set(line, left - 1);
    return left === 0 && line.trim() !== "";
  }).length;
}

/** The same of all files. */
export function filesOnlyIn(files: SourceFiles, other: SourceFiles): number {
  return Object.entries(files).reduce(
    (sum, [path, text]) => sum + linesOnlyIn(text, other[path] ?? ""),
    0,
  );
}

/** Lines that one of two versions has and the other has not; a changed line counts once. */
export function differingLines(a: SourceFiles, b: SourceFiles): number {
  return Object.keys(a).reduce(
    (sum, path) =>
      sum +
      Math.max(
        // A file whose lines were only reordered has changed too.
        Number(a[path] !== (b[path] ?? "")),
        linesOnlyIn(a[path] ?? "", b[path] ?? ""),
        linesOnlyIn(b[path] ?? "", a[path] ?? ""),
      ),
    0,
  );
}

/** The version of a conflict to go on with, unless the reader knows better: the newer one, but never one that only lacks what the other has. */
export function betterVersion({
  here,
  hereSavedAt,
  there,
  thereSavedAt,
  isFromGuest,
}: DraftConflict): "here" | "there" {
  // The guest may have been somebody else.
  if (isFromGuest) return "there";
  const [onlyHere, onlyThere] = [filesOnlyIn(here, there), filesOnlyIn(there, here)];
  if (onlyHere === 0 && onlyThere > 0) return "there";
  if (onlyThere === 0 && onlyHere > 0) return "here";
  return thereSavedAt > hereSavedAt ? "there" : "here";
}

/** After so long without typing, a text is one that somebody may remember. */
const pauseMs = 60_000;

export interface Version extends KeptCopy {
  /** True for a text that is one of many on the way, neither kept for a reason nor followed by a pause. */
  readonly step: boolean;
}

/** Copies, newest first, as versions; the text that is in the editor now is none of them. */
export function versionsOf(
  copies: readonly KeptCopy[],
  isNow: (files: SourceFiles) => boolean,
  now: number,
): readonly Version[] {
  return copies.flatMap((copy, index) => {
    const pause = (copies[index - 1]?.savedAt ?? now) - copy.savedAt;
    return isNow(copy.files) ? [] : [{ ...copy, step: copy.why === "edit" && pause < pauseMs }];
  });
}
