import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { Drafts } from "@/lib/contract/work";
import type { FileStore } from "./file-store";

/**
 * Loads the draft into the files, saves each change, and shows the edits of other tabs and devices.
 * Returns the function that unbinds them.
 */
export function bindDrafts(
  drafts: Drafts,
  files: FileStore,
  onLoaded: (found: boolean) => void,
): () => void {
  // Only changes in the state "open" are saved. "taking" lasts while a received text is shown.
  let state: "loading" | "taking" | "open" | "gone" = "loading";
  let seenReplacement = files.replaced();
  let { removed } = files.changes();

  function showReceived(text: SourceFiles): void {
    const previousState = state;
    // A received text is not an edit, even if it is adapted to this version of the lab.
    state = "taking";
    files.open({ files: text, starter: drafts.starter() });
    state = previousState;
  }
  const unsubscribe = [
    drafts.subscribe((text) => text && showReceived(text)),
    files.subscribe(() => {
      const latestReplacement = files.replaced();
      const why =
        latestReplacement !== seenReplacement &&
        (latestReplacement?.why === "reset" || latestReplacement?.why === "restore")
          ? latestReplacement.why
          : undefined;
      seenReplacement = latestReplacement;
      // Saving with a reason puts a copy in the history, so dismissed files can be restored.
      const dropsFiles = !sameFiles(removed, files.changes().removed);
      ({ removed } = files.changes());
      if (state !== "open") return;
      const draft = files.draft();
      drafts.save(draft.files, dropsFiles ? "conflict" : why, draft.starter);
    }),
  ];
  void drafts.load().then((text) => {
    if (state === "gone") return;
    if (text) showReceived(text);
    state = "open";
    onLoaded(text !== undefined);
  });
  return () => {
    state = "gone";
    for (const stop of unsubscribe) stop();
  };
}
