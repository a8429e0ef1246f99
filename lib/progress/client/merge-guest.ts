import { sameFiles } from "@/lib/contract/report";
import { isTooLargeForAccount } from "@/lib/contract/work";
import { addAttempts } from "./attempts";
import { copyKey } from "./copy-key";
import { deviceId } from "./device";
import { LocalDraft } from "./local-draft";
import type { Fetch } from "./http";
import { decodeAttempts } from "./items/attempt-items";
import { addItems, entriesOf } from "./items/records";
import { recoverItems } from "./items/recover";
import { markDailyReviewsSent } from "./daily-review/records";
import { addGuestDraft } from "./guest-drafts";
import {
  type DraftRule,
  sendToAccount,
  type SendResult,
  type UnsentRecords,
} from "./send-to-account";
import { addSentRecords, loadStageRecords, stageKey } from "./stored-evidence";
import { labsWithBufferedEdits } from "./unload-buffer";
import { type Storage, type StoreName, type Stores } from "./storage";

/** Key of an answer in its store. */
export const answerKey = ({ lesson, question }: { lesson: string; question: string }) =>
  `${lesson}\n${question}`;

/**
 * Of the copies made during ordinary typing, the account gets one for every two minutes, which is
 * how often it makes its own. This browser keeps them all.
 */
const typingEveryMs = 2 * 60_000;

function selectCopiesToSend(copies: UnsentRecords["kept"]): UnsentRecords["kept"] {
  const lastSentAt = new Map<string, number>();
  return [...copies]
    .sort((a, b) => a.savedAt - b.savedAt)
    .filter(({ lab, why, savedAt }) => {
      if (why === "edit" && savedAt - (lastSentAt.get(lab) ?? -Infinity) < typingEveryMs)
        return false;
      lastSentAt.set(lab, savedAt);
      return true;
    });
}

/** Stores the edits of a guest who left a page right after typing, such as to sign in. */
export async function recoverBufferedEdits(guest: Storage): Promise<void> {
  await recoverItems(guest, null);
  for (const lab of labsWithBufferedEdits(null)) {
    const draft = new LocalDraft({ owner: null, lab, device: deviceId() });
    await draft.store(guest);
    if (draft.problem && guest.kind === "device")
      throw new Error(`The last edit in the lab ${lab} could not be stored (${draft.problem}).`);
  }
}

/**
 * Moves a guest's work into the account. A record leaves the guest's database only after the account has acknowledged it and
 * only if it has not changed since; a repeated merge changes nothing.
 */
export async function mergeGuestWork(
  guest: Storage,
  account: Storage,
  fetcher: Fetch,
  rule: DraftRule,
): Promise<SendResult> {
  const copies = await guest.all("kept");
  const copiesToSend = selectCopiesToSend(copies);
  const everything: UnsentRecords = {
    lessons: await guest.all("lessons"),
    answers: await guest.all("answers"),
    stages: await loadStageRecords(guest),
    reviews: await guest.all("reviews"),
    kept: copiesToSend,
    drafts: await guest.all("drafts"),
  };

  const attempts = await guest.all("attempts");
  await addAttempts(account, decodeAttempts(attempts));
  // An account's database that could not be opened would lose them with the page.
  if (attempts.length > 0 && (await account.kindOf("attempts")) === "device")
    await deleteIfUnchanged(guest, "attempts", attempts, ({ key }) => key);

  const items = await guest.all("items");
  const unstored = await addItems(account, entriesOf(items));
  await deleteIfUnchanged(
    guest,
    "items",
    items.filter(({ key }) => !unstored.includes(key)),
    ({ key }) => key,
  );

  const sent = await sendToAccount(fetcher, everything, rule);
  const { accepted, refused, complete } = sent;
  for (const draft of refused.drafts) await keepOnDevice(account, draft);
  if (rule === "ask") for (const draft of accepted.drafts) await addGuestDraft(account, draft);

  // What the account did not take stays with the guest.
  const skippedCopies = complete ? copies.filter((copy) => !copiesToSend.includes(copy)) : [];
  const moved = [...accepted.kept, ...skippedCopies];
  const passes = complete ? await guest.all("passes") : [];
  const runs = complete ? await guest.all("runs") : [];

  // The account's database in this browser also gets what the server doesn't have: the last runs,
  // and the copies that were skipped.
  for (const run of runs) await account.update("runs", run.lab, (stored) => stored ?? run);

  for (const record of accepted.lessons) {
    await account.update(
      "lessons",
      record.lesson,
      (stored) => stored ?? { ...record, synced: true },
    );
  }
  await addSentRecords(account, accepted.stages);
  for (const record of accepted.answers) {
    await account.update("answers", answerKey(record), (stored) =>
      stored && stored.answeredAt > record.answeredAt ? stored : { ...record, synced: true },
    );
  }
  await markDailyReviewsSent(account, accepted.reviews);
  for (const record of moved)
    await account.update("kept", record.id, () => ({ ...record, synced: true }));
  for (const { lab, files, savedAt } of accepted.drafts) {
    const id = copyKey(lab, savedAt);
    await account.update("kept", id, () => ({
      id,
      lab,
      files,
      why: "merge",
      savedAt,
      synced: true,
    }));
  }

  await deleteIfUnchanged(guest, "lessons", accepted.lessons, (record) => record.lesson);
  await deleteIfUnchanged(guest, "answers", accepted.answers, answerKey);
  await deleteIfUnchanged(guest, "stages", accepted.stages, stageKey);
  await deleteIfUnchanged(guest, "reviews", accepted.reviews, (record) => record.item);
  await deleteIfUnchanged(guest, "runs", runs, (record) => record.lab);
  await deleteIfUnchanged(guest, "kept", moved, (record) => record.id);
  await deleteIfUnchanged(guest, "drafts", accepted.drafts, (record) => record.lab);
  await deleteIfUnchanged(guest, "passes", passes, (record) => record.lab);
  return sent;
}

/**
 * Lets the student reach code that the account has refused. It goes into the lab's history in this
 * browser. Code that is only too large also opens in the editor, which says so, unless it has a draft.
 */
async function keepOnDevice(account: Storage, refused: Stores["drafts"]): Promise<void> {
  const { lab, files, savedAt } = refused;
  if ((await account.copies(lab)).some((copy) => sameFiles(copy.files, files))) return;
  const draft = { ...refused, base: 0, synced: false };
  await account.writeDraft(lab, (stored) => ({
    ...(!stored && isTooLargeForAccount(files) && { draft }),
    // The mark `synced` keeps the copy from being sent again.
    copies: [{ id: copyKey(lab, savedAt), lab, files, why: "merge", savedAt, synced: true }],
  }));
}

async function deleteIfUnchanged<N extends StoreName>(
  guest: Storage,
  store: N,
  sent: readonly Stores[N][],
  key: (record: Stores[N]) => string,
): Promise<void> {
  for (const record of sent) {
    await guest.update(store, key(record), (stored) =>
      JSON.stringify(stored) === JSON.stringify(record) ? undefined : stored,
    );
  }
}
