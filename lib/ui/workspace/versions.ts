import type { SourceFiles } from "@/lib/contract/report";
import type { DraftConflict, KeptCopy } from "@/lib/contract/work";

/** Counts the non-blank lines of `text` that `other` lacks, ignoring their order. */
export function linesOnlyIn(text: string, other: string): number {
  const unmatchedCounts = new Map<string, number>();
  for (const line of other.split("\n"))
    unmatchedCounts.set(line, (unmatchedCounts.get(line) ?? 0) + 1);
  return text.split("\n").filter((line) => {
    const remaining = unmatchedCounts.get(line) ?? 0;
    if (remaining > 0) unmatchedCounts.set(line, remaining - 1);
    return remaining === 0 && line.trim() !== "";
  }).length;
}

/** Sums {@link linesOnlyIn} over all files. */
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
  const onlyHere = filesOnlyIn(here, there);
  const onlyThere = filesOnlyIn(there, here);
  if (onlyHere === 0 && onlyThere > 0) return "there";
  if (onlyThere === 0 && onlyHere > 0) return "here";
  return thereSavedAt > hereSavedAt ? "there" : "here";
}

/** After a pause in typing of this many ms, a copy counts as a version and not as a mere step. */
const pauseMs = 60_000;

export interface Version extends KeptCopy {
  /** True for a text that is one of many on the way, neither kept for a reason nor followed by a pause. */
  readonly step: boolean;
}

/** Turns copies, newest first, into versions. Those equal to the editor's text are left out. */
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
