import { diffArrays } from "diff";

/** Replaces the base's lines from `start` up to `end`. */
interface Edit {
  readonly start: number;
  end: number;
  readonly lines: string[];
}

/**
 * Applies the changes that two texts make to their common base. Unlike a patch, it does not search for
 * the place of a change, which could find a similar passage.
 * @returns undefined if they change the same or neighboring lines in different ways
 */
export function mergeTexts(base: string, mine: string, theirs: string): string | undefined {
  const lines = base.split("\n");
  const both = [mine, theirs].flatMap((text) => editsOf(lines, text.split("\n")));
  const distinct = new Map(both.map((edit) => [JSON.stringify(edit), edit]));
  const lastFirst = [...distinct.values()].sort((a, b) => b.start - a.start);
  let limit = Infinity;
  for (const edit of lastFirst) {
    if (edit.end >= limit) return undefined;
    lines.splice(edit.start, edit.end - edit.start, ...edit.lines);
    limit = edit.start;
  }
  return lines.join("\n");
}

function editsOf(base: string[], changed: string[]): Edit[] {
  const edits: Edit[] = [];
  let at = 0;
  for (const { added, removed, value } of diffArrays(base, changed)) {
    const start = at;
    if (!added) at += value.length;
    if (!added && !removed) continue;
    if (edits.at(-1)?.end !== start) edits.push({ start, end: start, lines: [] });
    const edit = edits.at(-1)!;
    edit.end = at;
    if (added) edit.lines.push(...value);
  }
  return edits;
}
