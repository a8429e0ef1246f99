/** After `reconcile submit`, the lab's page opens on the submitted code, unless its draft has edits that `get` has not shown. */
import type { KitLab } from "@/lib/content/read/lab-kit";
import type { SourceFiles } from "@/lib/contract/report";
import { isSameText, toUnixLines } from "@/lib/contract/starter-changes";
import type { Text } from "@/lib/contract/text";
import type { DraftView } from "@/lib/progress/drafts";
import { isUpToDate } from "@/lib/student-folder/update-file";
import { compareFile, listTexts, unedited } from "./code-texts";
import { readDraftBase, writeDraftBase } from "./draft-base";
import { message, Refusal } from "./messages";
import { ask, type Login } from "./site";
import { readSiteCopy, writeSiteCopies } from "./site-copies";

/** Returns a note for the student if the draft has stayed as it was. */
export async function saveAsDraft(
  account: Login,
  folder: string,
  lab: KitLab,
  submitted: SourceFiles,
): Promise<Text | undefined> {
  const route = `/api/drafts/${lab.id}`;
  const local = listTexts(lab, { files: submitted, starter: lab.starter });
  try {
    const { draft } = await ask<{ draft: DraftView | null }>(account, route);
    const incoming = listTexts(lab, draft);
    const base = readDraftBase(folder, draft?.lineage);
    // A file that was reset on the page has no edits to lose.
    const behind = Object.keys(local).filter(
      (file) =>
        incoming[file] !== unedited &&
        !isUpToDate(compareFile(lab, file, { local, incoming, base })),
    );
    // A student who submits after `get` has shown a conflict has decided it.
    const unseen = behind.filter((file) => !isSameText(readSiteCopy(folder, file), incoming[file]));
    if (unseen.length > 0) {
      // Without a base, `get` would take the draft's next save for a successor of this submission.
      const shared = behind.map((file) => [file, base[file] ?? unedited] as const);
      writeDraftBase(folder, { ...incoming, ...Object.fromEntries(shared) }, draft?.lineage);
      return message("draftKept", { files: unseen.join(", ") });
    }

    // The draft may also hold files that the lab no longer has.
    const files = { ...draft?.files };
    const starter = { ...draft?.starter };
    for (const [file, text] of Object.entries(local)) {
      files[file] = toUnixLines(submitted[file]!);
      if (text === unedited) starter[file] = files[file];
      else if (incoming[file] === unedited || !(file in starter))
        starter[file] = lab.starter[file]!;
    }

    // The site refuses this if a browser has saved in the meantime.
    const why = behind.length > 0 ? "conflict" : undefined;
    const body = { files, starter, why, device: "terminal", lineage: draft?.lineage ?? {} };
    const revision = draft?.revision ?? 0;
    const { lineage } = await ask<Pick<DraftView, "lineage">>(account, route, { body, revision });
    writeDraftBase(folder, local, lineage);
    writeSiteCopies(folder, {});
    return undefined;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return message("draftNotSaved");
  }
}
