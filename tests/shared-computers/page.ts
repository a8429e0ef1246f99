/** The scripts of a page, without React. Every tab of the walk runs its own copy of this bundle. */
import { readersDrafts } from "@/app/[locale]/labs/[lab]/readers-drafts.client";
import type { SourceFiles } from "@/lib/contract/report";
import type { Drafts } from "@/lib/contract/work";
import { hasAccountChanged, watchOwner } from "@/lib/progress/client/page-owner";
import { forgetReader, sendUnsentWork, watchReader } from "@/lib/progress/client/reader";
import { labSubmissions } from "@/lib/progress/client/submissions";
import { bindDrafts } from "@/lib/ui/workspace/bind-drafts";
import { createFileStore, type FileStore } from "@/lib/ui/workspace/file-store";

export { forgetReader, hasAccountChanged };

export interface Editor {
  readonly files: FileStore;
  readonly drafts: Drafts;
  isLoaded: boolean;
  submit(): void;
}

/** Does what the layout does on every page. */
export function openLayout(): void {
  watchReader(() => undefined);
  watchOwner();
  sendUnsentWork();
}

export function openEditor(lab: string, starter: SourceFiles): Editor {
  const files = createFileStore(starter, new Set());
  const drafts = readersDrafts(lab);
  const editor: Editor = {
    files,
    drafts,
    isLoaded: false,
    submit: () => void labSubmissions({ lab, labVersion: "v1", seed: 1 }).submit(files.get()),
  };
  bindDrafts(drafts, files, () => (editor.isLoaded = true));
  return editor;
}
