import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { FileStore } from "../file-store";

/** A watch lasts as long as its store, because a change of layout replaces the components. */
const unsubscribes = new WeakMap<FileStore, () => void>();

/** Reports each undo and redo of the restore that has just replaced `brokenFiles`. */
export function watchRestore(
  files: FileStore,
  brokenFiles: SourceFiles,
  onStep: (isUndone: boolean) => void,
): void {
  const restoredFiles = files.get();
  if (sameFiles(brokenFiles, restoredFiles)) return;
  let isUndone = false;
  const unsubscribe = files.subscribe(() => {
    if (!sameFiles(files.get(), isUndone ? restoredFiles : brokenFiles)) return;
    isUndone = !isUndone;
    onStep(isUndone);
  });
  unsubscribes.set(files, unsubscribe);
}

export function stopWatchingRestore(files: FileStore): void {
  unsubscribes.get(files)?.();
}
