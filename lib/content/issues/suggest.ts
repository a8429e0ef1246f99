import { countTypos } from "@/lib/i18n/typos";

/** The end of a message about an unknown id: `. Did you mean "etcd"?`, or nothing if no id is similar. */
export function didYouMean(typed: string, ids: Iterable<string>): string {
  const best = closestId(typed, ids);
  return best ? `. Did you mean "${best}"?` : "";
}

/** The id that was probably meant, if any is similar. */
export function closestId(typed: string, ids: Iterable<string>): string | undefined {
  const [best] = [...ids]
    .filter((id) => id !== typed)
    .map((id) => ({ id, edits: countTypos(typed, id) }))
    .filter(
      ({ id, edits }) =>
        edits <= Math.max(1, Math.round(typed.length / 3)) || id.startsWith(`${typed}-`),
    )
    .sort((a, b) => a.edits - b.edits);
  return best?.id;
}
