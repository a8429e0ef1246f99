/** Decides when a lab's draft is merged with the browser's storage and with the account. */
import { storageName } from "@/lib/browser/site-url";
import { Listeners } from "@/lib/browser/store";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { DraftText } from "@/lib/contract/work";
import { AccountDraft } from "./account-draft";
import { deviceId } from "./device";
import { describeDraft } from "./draft-status";
import { type AccountResponse, draftsInAccount } from "./drafts-in-account";
import { encodeCopy } from "./drafts-on-device";
import { type GuestDraft, guestDrafts, isUntouched } from "./guest-drafts";
import { joinHistories } from "./history";
import type { Fetch } from "./http";
import { LocalDraft } from "./local-draft";
import type { OwnedProgress } from "./progress";
import { hookPage, saveDelays, timer } from "./save-triggers";
import { noRecords, sendToAccount } from "./send-to-account";
import { accountHasDraft } from "./storage";
import type { LabDrafts } from "./types";

export interface LabDraftsOptions {
  readonly progress: OwnedProgress;
  readonly lab: string;
  readonly fetch?: Fetch;
  readonly delays?: typeof saveDelays;
  /** This browser's id. */
  readonly device?: string;
}

/** An opening page waits this long for its unsent edits to reach the account. */
const waitForSaveMs = 2_000;
/** A response can call for another request, as when the account turns out to be behind. */
const requestsPerSync = 4;

/** The drafts of one lab: written to this device soon after each edit, then to the account. */
export function labDrafts({
  progress,
  lab,
  fetch: fetcher = (...args) => fetch(...args),
  delays = saveDelays,
  device = deviceId(),
}: LabDraftsOptions): LabDrafts {
  const { owner } = progress;
  const hasAccount = owner !== null;
  const listeners = new Listeners<[replaced?: SourceFiles]>();
  const local = new LocalDraft({ owner, lab, device, onReplaced: notify });
  const account = new AccountDraft(local, device);
  const requests = draftsInAccount(fetcher, lab, device);
  const fromGuests = guestDrafts(progress.opened, lab);
  const storeTimer = timer(() => void store());
  const syncTimer = timer(() => void sync());
  const channelName = storageName(`reconcile-draft:${owner ?? ""}:${lab}`);
  const channel = globalThis.BroadcastChannel ? new BroadcastChannel(channelName) : undefined;

  /** A draft from before the sign-in, about which the student has not decided yet. */
  let guestDraft: GuestDraft | undefined;
  let sentOnLeaving: SourceFiles | undefined;
  let storing: Promise<void> = Promise.resolve();
  let syncing: Promise<void> | undefined;
  let isClosed = false;
  let noteResponse: () => void;
  /** Resolves when the first request has a response, has failed, or has timed out. */
  const firstResponse = new Promise<void>((resolve) => (noteResponse = resolve));

  function notify(replaced?: SourceFiles): void {
    if (!isClosed) listeners.notify(replaced);
  }

  function notifyTabs(): void {
    if (!isClosed) channel?.postMessage("");
  }

  /** Merges with the browser's storage. Calls run one after another, and are safe at any time. */
  function store(): Promise<void> {
    storeTimer.stop();
    storing = Promise.allSettled([storing]).then(async () => {
      const { draft, copies = [] } = await local.store(await progress.opened, account.version);
      if (draft) notifyTabs();
      if (copies.some(({ synced }) => !synced)) void progress.push();
      notify();
    });
    return storing;
  }

  /** Merges with the storage, and then with the account. Calls run one after another. */
  async function sync(): Promise<void> {
    syncTimer.stop();
    const running = Promise.allSettled([syncing, store()]).then(exchangeWithAccount);
    syncing = running;
    await running.finally(() => {
      if (syncing === running) syncing = undefined;
    });
  }

  async function exchangeWithAccount(): Promise<void> {
    if (!hasAccount) return;
    for (let count = 0; count < requestsPerSync; count += 1) {
      const { sendable, version } = account;
      const request = sendable ? requests.save(sendable, version) : requests.read();
      await applyResponse(await request);
      // A save also confirms the account's text, so a student who is typing causes no checks.
      if (sendable) page.postponeCheck();
      if (account.isUnreachable) break;
      if (!account.sendable) return;
    }
    if (!isClosed) syncTimer.start(chooseSyncDelay());
  }

  async function applyResponse(response: AccountResponse): Promise<void> {
    // Another tab may have settled what would look like a conflict here.
    await store();
    account.applyResponse(response);
    await store();
    await reviewGuestDrafts();
    noteResponse();
  }

  function chooseSyncDelay(): number {
    // After a session has ended, a retry rarely helps.
    if (account.connection === "signed-out") return 12 * delays.retry;
    return account.connection === "offline" ? delays.retry : delays.send;
  }

  /** Makes `text` the successor of both the shown version and the account's. */
  function chooseText(text: DraftText): void {
    local.edit(text, account.version?.lineage);
    if (account.version) account.version = { ...account.version, isOverruled: true };
    notify(text.files);
  }

  /** A guest's draft needs a question only if the account has other changes. */
  async function reviewGuestDrafts(): Promise<void> {
    const newest = await fromGuests.newest();
    if (newest && account.connection === "confirmed" && !account.conflict) {
      if (!local.editorVersion || isUntouched(local.editorVersion)) chooseText(newest);
      if (sameFiles(local.editorVersion?.files, newest.files)) return removeGuestDraft(newest);
    }
    if (guestDraft?.id !== newest?.id) guestDraft = newest;
    notify();
  }

  async function removeGuestDraft(draft: GuestDraft): Promise<void> {
    await store();
    await fromGuests.remove(draft);
    notifyTabs();
    await reviewGuestDrafts();
  }

  async function followOtherTab(): Promise<void> {
    await store();
    if (!hasAccount || isClosed) return;
    account.noteSaveOfOtherTab();
    notify();
    // The other tab sends its own edits. If it falls silent before that, this one does.
    if (!account.hasEditorVersion) syncTimer.start(delays.retry);
    if (guestDraft) await reviewGuestDrafts();
  }

  function leave(): void {
    if (!local.isStored) {
      local.writeBuffer();
      void store();
    }
    const { sendable, version } = account;
    // A closing page gets two events.
    if (!sendable || sendable.files === sentOnLeaving) return;
    sentOnLeaving = sendable.files;
    // This request cannot wait for an open one, and no later one waits for it.
    void requests.save(sendable, version, { keepalive: true }).then((response) => {
      if (response.kind === "unreachable") sentOnLeaving = undefined;
      return applyResponse(response);
    });
    syncTimer.start(delays.retry);
  }

  async function send(): Promise<boolean> {
    await sync();
    if (!hasAccount || !local.editorVersion || account.hasEditorVersion) return true;
    if (account.conflict) {
      // The copy does not go through the browser's storage, which may be full.
      const kept = [encodeCopy(lab, { ...local.editorVersion, why: "conflict" })];
      const { accepted } = await sendToAccount(fetcher, { ...noRecords, kept });
      return accepted.kept.length > 0;
    }
    // A page that has never reached the account has only the record to go by.
    return !account.version && local.isStored && local.record?.synced === true;
  }

  function check(isHidden: boolean): void {
    // After a failed request, the retries take the place of the checks.
    if (hasAccount && account.isUnreachable) return syncTimer.startOnce(chooseSyncDelay());
    if (!isHidden && !syncing) return void sync();
    // A page that does not ask, or still waits for a response, cannot vouch for the account.
    if (hasAccount) account.connection = "unknown";
    notify();
  }

  if (channel) channel.onmessage = () => void followOtherTab();
  const page = hookPage({
    leave,
    check,
    send,
    comeBack: () => void sync(),
    holdsWork: () => local.problem !== undefined && !local.isStored && !account.hasEditorVersion,
  });

  return {
    async load() {
      await store();
      // A student whose session has ended sees the starter, and must learn that no code is lost.
      if (!hasAccount && !local.editorVersion && (await accountHasDraft(lab)))
        account.connection = "signed-out";
      const timeout = new Promise((resolve) => setTimeout(resolve, waitForSaveMs));
      // The account's text may be newer, and typing into an old one would cause a conflict.
      await Promise.race([sync(), Promise.all([firstResponse, timeout])]);
      return local.editorVersion?.files;
    },
    save(files, why, starter = local.editorVersion?.starter) {
      const { editorVersion } = local;
      const isSameText = sameFiles(editorVersion?.files, files);
      if (isSameText && sameFiles(editorVersion?.starter, starter)) return;
      if (why && editorVersion && !isSameText)
        local.keepCopy({ ...editorVersion, savedAt: Date.now() }, why);
      local.edit({ files, starter });
      notify();
      storeTimer.postpone(delays.store);
      if (hasAccount) syncTimer.postpone(chooseSyncDelay());
    },
    async resolve(files) {
      const { conflict } = account;
      if (local.editorVersion) local.keepCopy(local.editorVersion, "conflict");
      if (conflict) {
        local.keepCopy(conflict, "conflict", conflict.browser);
        chooseText(sameFiles(conflict.files, files) ? conflict : { files });
      } else if (guestDraft) {
        if (sameFiles(guestDraft.files, files)) chooseText(guestDraft);
        await removeGuestDraft(guestDraft);
      } else chooseText({ files });
      await sync();
    },
    async history() {
      const storage = await progress.opened;
      const [onDevice, inAccount] = await Promise.all([
        storage.copies(lab).catch(() => []),
        hasAccount ? requests.listCopies() : [],
      ]);
      return { copies: joinHistories(onDevice, inAccount ?? []), whole: inAccount !== undefined };
    },
    flush: sync,
    comeBack: sync,
    send,
    leave,
    starter: () => local.editorVersion?.starter,
    status: () => describeDraft(local, account, guestDraft),
    subscribe: listeners.subscribe,
    close() {
      if (isClosed) return;
      leave();
      isClosed = true;
      storeTimer.stop();
      syncTimer.stop();
      channel?.close();
      page.unhook();
    },
  };
}
