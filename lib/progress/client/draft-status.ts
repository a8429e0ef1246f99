import { sameFiles } from "@/lib/contract/report";
import type { DraftConflict, DraftStatus, SaveState } from "@/lib/contract/work";
import type { AccountDraft } from "./account-draft";
import type { Version } from "./draft-version";
import type { GuestDraft } from "./guest-drafts";
import type { LocalDraft } from "./local-draft";

/** Computes the status that the page shows from the versions in each place. */
export function describeDraft(
  local: LocalDraft,
  account: AccountDraft,
  guestDraft: GuestDraft | undefined,
): DraftStatus {
  const state = findSaveState(local, account);
  const status = state === "server" ? { state } : { state, ...account.syncProblem };
  if (!local.editorVersion) return { ...status, isEmpty: true };
  const problem = state === "failed" ? local.problem : undefined;
  return { ...status, problem, conflict: findConflict(local.editorVersion, account, guestDraft) };
}

function findSaveState(local: LocalDraft, account: AccountDraft): SaveState {
  if (account.connection === "confirmed" && account.hasEditorVersion) return "server";
  if (local.isStored) return "device";
  return local.problem ? "failed" : "unsaved";
}

function findConflict(
  editorVersion: Version,
  { conflict }: AccountDraft,
  guestDraft: GuestDraft | undefined,
): DraftConflict | undefined {
  if (conflict) return describeConflict(editorVersion, conflict, conflict.browser);
  if (!guestDraft || sameFiles(guestDraft.files, editorVersion.files)) return undefined;
  return { ...describeConflict(guestDraft, editorVersion, ""), isFromGuest: true };
}

function describeConflict(
  here: Version | GuestDraft,
  there: Version,
  thereBrowser: string,
): DraftConflict {
  return {
    here: here.files,
    hereSavedAt: here.savedAt,
    there: there.files,
    thereSavedAt: there.savedAt,
    thereBrowser,
  };
}
