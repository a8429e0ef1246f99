/** The Source tab's edits in homework and exams, whose attempts hold only the code that was deployed. */
import type { SourceFiles } from "@/lib/contract/report";
import { itemPrefix, itemsUnder, type WorkItems } from "@/lib/contract/work-items";
import type { FileStore } from "@/lib/ui/workspace/file-store";
import { changedFrom } from "../store/kept-files";

/** @param scope names the student's roster entry and the assignment */
export const editKey = (scope: string, lab: string, path = ""): string =>
  `${itemPrefix.source}${scope}/${lab}/${path}`;

/** Before 1.1, the edits were in localStorage. They stay there, and a stored edit takes their place. */
function formerEdits(scope: string, lab: string): SourceFiles {
  try {
    const text = localStorage.getItem(`reconcile-source/${scope}/${lab}`);
    return { ...(JSON.parse(text ?? "{}") as SourceFiles) };
  } catch {
    return {};
  }
}

/** Keeps a part's files and its owner's items the same. The items must be loaded. Returns the function that stops it. */
export function keepEdits(
  items: WorkItems,
  scope: string,
  lab: string,
  files: FileStore,
): () => void {
  const stored = (): SourceFiles => itemsUnder(editKey(scope, lab), items.state().texts);
  function show(edits: SourceFiles): void {
    for (const [path, text] of Object.entries(edits)) files.edit(path, text);
  }
  let before = files.get();
  const stops = [
    items.subscribe(() => show(stored())),
    files.subscribe(() => {
      const changed = Object.entries(changedFrom(before, files.get()));
      before = files.get();
      items.set(
        Object.fromEntries(changed.map(([path, text]) => [editKey(scope, lab, path), text])),
      );
    }),
  ];
  show({ ...formerEdits(scope, lab), ...stored() });
  return () => stops.forEach((stop) => stop());
}
