import { scratchFile } from "@/lib/contract/scratch-test";
import type { WorkItems } from "@/lib/contract/work-items";
import type { EditorFiles } from "../file-store";

/**
 * Shows a stored scratch test in the editors, and saves each change. Returns the function that
 * unbinds them.
 * @param copy the text to start from. It is not stored until the student changes it
 */
export function bindScratch(
  items: WorkItems,
  files: EditorFiles,
  key: string,
  copy: string,
): () => void {
  const readStored = (): string => items.state().texts[key] ?? copy;
  const show = (): void => files.edit(scratchFile, readStored());
  let seen = readStored();
  show();

  const stops = [
    items.subscribe(() => {
      if (readStored() === seen) return;
      seen = readStored();
      show();
    }),
    files.subscribe(() => {
      const text = files.shown(scratchFile);
      if (text === seen) return;
      seen = text;
      items.set({ [key]: text === copy ? null : text });
    }),
  ];
  return () => {
    for (const stop of stops) stop();
    files.edit(scratchFile, "");
  };
}
