/**
 * Stamps are hashes on neighboring lines, so a merge by lines conflicts even if the two sides have
 * stamped different sections. These functions merge them by section.
 */

/** A stamp in a lesson's front matter. */
const stampPattern = /^ +(\S+): ["']?[\da-f]{10}["']?$/;
/** The other lines that hold only stamps: the start of a lesson's field, and the comment in a page of the manual. */
const otherStampLine = /^(?:translated:|<!-- translated: .* -->|)$/;
/** The groups are our lines and theirs. With `merge.conflictStyle`, git puts the common ancestor between them. */
const conflictPattern =
  /^<{7}(?: .*)?\r?\n([^]*?)(?:^\|{7}(?: .*)?\r?\n[^]*?)?^={7}\r?\n([^]*?)^>{7}(?: .*)?(?:\r?\n|$)/gm;
const fieldPattern = /^translated:\n(?: +.*\n)+/m;

const linesOf = (text: string): string[] => text.split(/\r?\n/);
const sectionOf = (line: string): string | undefined => stampPattern.exec(line)?.[1];

const isStampLine = (line: string): boolean => stampPattern.test(line) || otherStampLine.test(line);
const hasOnlyStamps = (sides: string): boolean => linesOf(sides).every(isStampLine);

/**
 * Resolves git's conflicts that consist only of stamps, by keeping ours. A section that the other
 * side has changed then counts as stale until it is stamped.
 */
export function resolveStampConflicts(text: string): string {
  return text.replace(conflictPattern, (conflict, ours: string, theirs: string) =>
    hasOnlyStamps(ours + theirs) ? ours : conflict,
  );
}

/** The first line of the first conflict that has more than stamps. An example in a code block does not count. */
export function findConflictLine(text: string): number | undefined {
  for (const { 1: ours = "", 2: theirs = "", index } of text.matchAll(conflictPattern)) {
    const linesBefore = linesOf(text.slice(0, index));
    const fences = linesBefore.filter((line) => /^\s*(?:```|~~~)/.test(line));
    if (fences.length % 2 === 0 && !hasOnlyStamps(ours + theirs)) return linesBefore.length;
  }
  return undefined;
}

type Versions = readonly [ours: string, base: string, theirs: string];

/** Gives three versions of a translation the same stamps: ours where we have changed one, and otherwise theirs. */
export function alignStamps(versions: Versions): Versions {
  const [ours, base, theirs] = versions.map(readStampLines);
  if (!ours || !base || !theirs) return versions;

  const merged = new Map(theirs);
  for (const [section, line] of ours) if (base.get(section) !== line) merged.set(section, line);

  const field = ["translated:", ...merged.values(), ""].join("\n");
  const align = (text: string) => text.replace(fieldPattern, () => field);
  return [align(versions[0]), align(versions[1]), align(versions[2])];
}

/** Each stamp's line, by its section. Undefined unless the field has the form that `stamp-translation` writes. */
function readStampLines(text: string): Map<string, string> | undefined {
  const lines = fieldPattern.exec(text)?.[0].split("\n").slice(1, -1);
  if (!lines?.every(sectionOf)) return undefined;

  return new Map(lines.map((line) => [sectionOf(line)!, line]));
}
