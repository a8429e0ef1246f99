import { sameFiles } from "@/lib/contract/report";
import { itemPrefix } from "@/lib/contract/work-items";
import { addItems, type Entry } from "../items/records";
import { addAttempts } from "../attempts";
import { copyKey } from "../copy-key";
import { newWriter } from "../device";
import { stampEdit } from "../draft-version";
import type { Fetch } from "../http";
import { answerKey, mergeGuestWork, recoverBufferedEdits } from "../merge-guest";
import type { OwnedProgress } from "../progress";
import { addDailyReviews } from "../daily-review/records";
import { countRecords } from "../send-to-account";
import { inMemory, type Storage, type Stores } from "../storage";
import { addUnsentRecords, toWholeLabRecord } from "../stored-evidence";
import { type Work, WorkError } from "./format";

export interface Merged {
  /** The labs that had other code here. The newer code is the draft, and the other is in the history. */
  readonly bothKept: readonly string[];
  /** The labs whose code the account refused, usually because it is too large. */
  readonly refused: readonly string[];
  /** How many earlier versions and other records it refused, if any. */
  readonly othersRefused?: number;
  /** The cluster's files that this browser has no room for, if any. */
  readonly unsavedFiles?: readonly string[];
}

/**
 * Adds a file's work to a guest's or to an account. Nothing is lost on either side, and a second
 * call changes nothing, so an interrupted one can be repeated.
 * @throws WorkError
 */
export async function mergeWork(
  progress: OwnedProgress,
  work: Work,
  fetcher: Fetch = (...args) => fetch(...args),
): Promise<Merged> {
  const hasItems = [work.items, work.clusterFiles, work.attempts].some((list) => list?.length);
  const accountItems = hasItems ? progress.accountItems : undefined;
  // The file is compared with all that the account has.
  await accountItems?.exchange();
  const merged = await mergeRecords(progress, work, fetcher);
  const storage = await progress.opened;
  if ((await addItems(storage, work.items ?? [])).length > 0) throw new WorkError("storage");
  const files = work.clusterFiles.map(([name, text]): Entry => [itemPrefix.file + name, text]);
  const unsavedFiles = (await addItems(storage, files)).map((key) =>
    key.slice(itemPrefix.file.length),
  );
  const { isSent = true, refused = 0 } = (await accountItems?.exchange()) ?? {};
  if (!isSent && refused === 0) throw new WorkError("account-unreachable");
  return {
    ...merged,
    ...(refused > 0 && { othersRefused: refused + (merged.othersRefused ?? 0) }),
    ...(unsavedFiles.length > 0 && { unsavedFiles }),
  };
}

async function mergeRecords(progress: OwnedProgress, work: Work, fetcher: Fetch): Promise<Merged> {
  const storage = await progress.opened;
  if (progress.owner === null) {
    if (storage.kind === "memory") throw new WorkError("storage");
    await recoverBufferedEdits(storage);
    return { bothKept: await addTo(storage, work), refused: [] };
  }
  // The account takes a file as it takes a guest's work, except that the result reports any replaced code.
  const guest = inMemory();
  await addTo(guest, work);
  const { complete, refused, result } = await mergeGuestWork(guest, storage, fetcher, "newer");
  if (!complete) throw new WorkError("account-unreachable");
  const others = countRecords({ ...refused, drafts: [] });
  return {
    bothKept: result?.bothKept ?? [],
    refused: refused.drafts.map(({ lab }) => lab),
    ...(others > 0 && { othersRefused: others }),
  };
}

/** Follows the rules of the server's `mergeProgress`. Returns the labs that had other code. */
async function addTo(storage: Storage, work: Work): Promise<string[]> {
  const bothKept: string[] = [];
  for (const draft of work.drafts) if (await addDraft(storage, draft)) bothKept.push(draft.lab);
  for (const version of work.history) {
    if (await inHistory(storage, version)) continue;
    const copy = copyOf(version, version.why);
    await storage.update("kept", copy.id, () => copy);
  }
  for (const lesson of work.lessons) {
    await storage.update("lessons", lesson.lesson, (stored) =>
      stored && stored.readAt <= lesson.readAt ? stored : { ...lesson, synced: false },
    );
  }
  for (const answer of work.quizAnswers) {
    await storage.update("answers", answerKey(answer), (stored) =>
      stored && stored.answeredAt >= answer.answeredAt ? stored : { ...answer, synced: false },
    );
  }
  await addUnsentRecords(storage, [...work.stages, ...work.passes.map(toWholeLabRecord)]);
  await addAttempts(storage, work.attempts ?? []);
  await addDailyReviews(storage, work.reviews ?? []);
  return bothKept;
}

type Draft = Work["drafts"][number];

/** Returns whether the lab had other code, and this draft is new to it. */
async function addDraft(storage: Storage, loaded: Draft): Promise<boolean> {
  const known = await inHistory(storage, loaded);
  let differs = false;
  await storage.writeDraft(loaded.lab, (stored) => {
    const draft = encodeAsEdit(loaded, stored);
    if (!stored) return { draft };
    if (sameFiles(stored.files, loaded.files)) return {};
    const isNewer = loaded.savedAt > stored.savedAt;
    differs = isNewer || !known;
    if (isNewer) return { draft, copies: [copyOf(stored, "merge")] };
    return known ? {} : { copies: [copyOf(loaded, "merge")] };
  });
  return differs;
}

/** A loaded draft counts as an edit of the stored one, so an open tab sees no conflict. */
function encodeAsEdit(loaded: Draft, stored: Stores["drafts"] | undefined): Stores["drafts"] {
  const version = stampEdit({ ...loaded, lineage: stored?.lineage ?? {} }, newWriter());
  return { ...version, lab: loaded.lab, base: 0, synced: false };
}

async function inHistory(storage: Storage, { lab, files }: Draft): Promise<boolean> {
  return (await storage.copies(lab)).some((copy) => sameFiles(copy.files, files));
}

function copyOf({ lab, files, savedAt }: Draft, why: Stores["kept"]["why"]): Stores["kept"] {
  return { id: copyKey(lab, savedAt), lab, files, why, savedAt, synced: why === "edit" };
}
