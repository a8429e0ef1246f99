import { diffChars } from "diff";

/** The end of a message about an unknown id: `. Did you mean "etcd"?`, or nothing if no id is similar. */
export function didYouMean(typed: string, ids: Iterable<string>): string {
  const best = closestId(typed, ids);
  return best ? `. Did you mean "${best}"?` : "";
}

/** The id that was probably meant, if any is similar. */
export function closestId(typed: string, ids: Iterable<string>): string | undefined {
  const [best] = [...ids]
    .filter((id) => id !== typed)
    .map((id) => ({ id, edits: editsBetween(typed, id) }))
    .filter(({ id, edits }) => edits <= Math.max(2, typed.length / 3) || id.startsWith(`${typed}-`))
    .sort((a, b) => a.edits - b.edits);
  return best?.id;
}

/** Counts added and removed characters. */
function editsBetween(a: string, b: string): number {
  return diffChars(a, b).reduce(
    (sum, { added, removed, value }) => sum + (added || removed ? value.length : 0),
    0,
  );
}
