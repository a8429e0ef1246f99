import { buildsOn } from "../lineage";
import { labDrafts } from "./drafts";
import type { OwnedProgress, ServerProgress } from "./progress";
import { noRecords, sendToAccount } from "./send-to-account";
import type { Stores } from "./storage";
import { labsWithBufferedEdits } from "./unload-buffer";

/**
 * Syncs each draft that the account lacks, as its lab's page would. One that conflicts goes into the
 * account's history, and the student chooses when they open the lab.
 *
 * @param listed the account's drafts, to find those that it has lost in the restore of a backup
 * @returns whether the account has all of them
 */
export async function sendUnsentDrafts(
  progress: OwnedProgress,
  listed: ServerProgress["drafts"],
): Promise<boolean> {
  if (progress.owner === null) return true;
  const storage = await progress.opened;
  const isLost = ({ lab, lineage }: Stores["drafts"]): boolean =>
    listed?.some((draft) => draft.lab === lab && buildsOn(draft.lineage, lineage)) === false;
  const unsent = [
    ...(await storage.all("drafts")).filter((draft) => !draft.synced || isLost(draft)),
    ...(await storage.all("guestDrafts")),
  ].map(({ lab }) => lab);
  let isSent = true;
  for (const lab of new Set([...unsent, ...labsWithBufferedEdits(progress.owner)])) {
    const drafts = labDrafts({ progress, lab });
    const hasArrived = await drafts.send();
    if (!hasArrived || drafts.status().link) isSent = false;
    drafts.close();
  }
  // A restore may have removed an undecided guest draft from the history. The server ignores a duplicate.
  const undecided = await storage.all("guestDrafts");
  const { complete } = await sendToAccount((...args) => fetch(...args), {
    ...noRecords,
    kept: undecided.map((draft) => ({ ...draft, why: "merge", synced: false })),
  });
  return isSent && complete;
}
