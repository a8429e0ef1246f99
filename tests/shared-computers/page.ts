/** The scripts of a page, without React. Every tab of the walk runs its own copy of this bundle. */
import { readersDrafts } from "@/app/[locale]/labs/[lab]/readers-drafts.client";
import type { SourceFiles } from "@/lib/contract/report";
import type { Drafts } from "@/lib/contract/work";
import { itemPrefix } from "@/lib/contract/work-items";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { attemptStorage } from "@/lib/progress/client/attempts";
import { chooseTrack } from "@/lib/progress/client/chosen-track";
import { openGuestQuestion } from "@/lib/progress/client/guest-question";
import { pageItems } from "@/lib/progress/client/items/page-items";
import { hasAccountChanged, watchOwner } from "@/lib/progress/client/page-owner";
import {
  currentReader,
  forgetReader,
  knownProgress,
  sendUnsentWork,
  trackKey,
  watchReader,
} from "@/lib/progress/client/reader";
import { openRecords } from "@/lib/progress/client/reader-records";
import { labSubmissions } from "@/lib/progress/client/submissions";
import { savedAttempt } from "@/lib/progress/client/testing";
import { bindDrafts } from "@/lib/ui/workspace/bind-drafts";
import { createFileStore, type FileStore } from "@/lib/ui/workspace/file-store";

export { forgetReader, hasAccountChanged, openGuestQuestion };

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

const exercise = `${itemPrefix.exercise}lesson/one`;
const attempts = attemptStorage("mission", openRecords);

/** The work outside a lab. Each function stores a word as one kind of it. */
export const otherWork = {
  "read a lesson": async (word: string) => (await openRecords()).markLessonRead(word),
  "save a file": (word: string) => pageItems.set({ [itemPrefix.file + word]: word }),
  "edit an exercise": (word: string) =>
    pageItems.set({ [exercise]: `${pageItems.state().texts[exercise] ?? ""} ${word}` }),
  "play a mission": (word: string) =>
    attempts.update(word, () => savedAttempt({ key: word, mission: "mission" })),
  "choose a track": chooseTrack,
} as const;

export interface OtherWork {
  isLoaded(): boolean;
  /** The words on the page. The progress is there at once, from the previous page. */
  shown(): string;
}

/** Opens all work outside a lab, as a lesson or the cluster's page does. */
export function openOtherWork(): OtherWork {
  let played: readonly SavedAttempt[] = [];
  void knownProgress();
  void attempts.list().then((all) => (played = all));
  pageItems.subscribe(() => undefined);
  return {
    isLoaded: () => pageItems.state().isLoaded,
    shown: () =>
      [
        localStorage.getItem(trackKey) ?? currentReader().chosenTrack?.id,
        ...currentReader().lessons,
        ...Object.entries(pageItems.state().texts).flatMap(([key, text]) =>
          /^(file|exercise)\//.test(key) ? [text] : [],
        ),
        ...played.map(({ key }) => key),
      ].join(" "),
  };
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
