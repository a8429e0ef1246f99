import { sameFiles } from "@/lib/contract/report";
import type { DraftConflict, DraftStatus, DraftText, StorageProblem } from "@/lib/contract/work";
import type { Text } from "@/lib/contract/text";
import { buildsOn, generationsAhead, joinLineages, type Lineage, nextGeneration } from "../lineage";
import type { GuestDraft } from "./guest-drafts";
import type { Stores } from "./storage";
import type { Words } from "./unload-buffer";

/**
 * Where the text of a lab stands. Edits are numbered; a place has the text when its number has caught up:
 *
 *   edited ──▶ unsaved ──device──▶ on this device ──server──▶ on the server
 *                 │                      │   ▲
 *             failed (device)        offline │ (sent again later)
 *                                        │
 *                                    conflict ──replaced──▶ unsaved
 *
 * The tabs of a browser share the device: what one of them writes is no edit of the others. A conflict is between devices, or with a guest's draft.
 * Pure: what is done about it (writing, sending, telling) is the driver's, in drafts.ts.
 */
export interface DraftState extends Partial<DraftText> {
  /** Whether the server is one of the places. */
  readonly account: boolean;
  /** When the text was written here, or arrived. */
  readonly editedAt: number;
  /** Number of the newest edit, and of the newest that each place has. */
  readonly edit: number;
  readonly device: number;
  readonly server: number;
  /** The edit that the device had when the browser deleted its record. */
  readonly evicted?: number | undefined;
  /** Whether the server has responded recently. The device's record alone does not prove what the account has. */
  readonly isConfirmed: boolean;
  /** Whether this page has ever heard from the account without a conflict. */
  readonly hasAgreed?: boolean;
  /** Server revision that the text builds on; 0: none. */
  readonly base: number;
  /** The saves that the text builds on. A record from before 1.1 has only `base`. */
  readonly lineage: Lineage | undefined;
  /** The text also builds on every save under this name, even if its response was lost. */
  readonly writer: string;
  /** The next save goes over a text of the account that was not built on: a copy of it is to stay. */
  readonly over: boolean;
  /** When the newest text reached the place it is in. */
  readonly savedAt?: number;
  /** Why the device has not taken the newest text. */
  readonly deviceProblem?: StorageProblem | undefined;
  /** What stands between this page and the account. Of a guest: that an account has a text here. */
  readonly link?: "offline" | "signed-out" | undefined;
  /** The edit that the server would not take (too large …), and its reason; it is not sent again. */
  readonly refused?: { readonly edit: number; readonly reason?: Text | undefined };
  readonly conflict?: ServerText | undefined;
  readonly guest?: GuestDraft | undefined;
}

/** Identifies a save in the account. */
export interface Receipt {
  readonly revision: number;
  readonly lineage: Lineage;
  readonly savedAt: number;
}

/** The account's text. Its `savedAt` is by this device's clock. */
export interface ServerText extends DraftText, Receipt {
  readonly writer: string;
  /** The browser that sent it, in words. */
  readonly browser: string;
}

export type DraftEvent =
  | ({ readonly type: "edited"; readonly at: number } & DraftText)
  /** The student has chosen a text, which ends a conflict with the server. */
  | ({ readonly type: "chosen"; readonly at: number } & DraftText)
  /** A page was closed before the device had this text. */
  | { readonly type: "recovered"; readonly words: Words }
  /** A closed page's text went into the history, because this page has the same or a later one. */
  | { readonly type: "superseded"; readonly writer: string }
  | { readonly type: "device-written"; readonly edit: number; readonly at: number }
  /** The page continues as a new `writer`, because other tabs cannot build on its text. */
  | { readonly type: "device-failed"; readonly problem: StorageProblem; readonly writer: string }
  /** The page sends a text before the device has it. If that write fails, the old record must not claim the save. */
  | { readonly type: "sending-early" }
  /** The device's record has changed, or is gone. */
  | { readonly type: "device-text"; readonly record: Stores["drafts"] | undefined }
  | ({ readonly type: "server-saved"; readonly edit: number } & Receipt)
  /** The account's text if it has one, asked for or sent back because it had moved on. */
  | { readonly type: "server-text"; readonly text: ServerText | undefined; readonly at: number }
  | { readonly type: "server-refused"; readonly edit: number; readonly reason?: Text | undefined }
  /** The page no longer knows what the account has. */
  | { readonly type: "link"; readonly link: DraftState["link"] }
  | { readonly type: "guest-draft"; readonly guest: GuestDraft | undefined };

export function newDraft(account: boolean, writer: string): DraftState {
  const edits = { editedAt: 0, edit: 0, device: 0, server: 0 };
  return { account, ...edits, isConfirmed: false, base: 0, lineage: {}, writer, over: false };
}

/** True when the newest text is only in the page. */
export function isUnsaved(state: DraftState): boolean {
  return state.edit > state.device && state.edit > state.server;
}

/** Whether a record replaces a text that the account lacks, and may not build on it. An eviction can cause that. */
export function isDisplaced(before: DraftState, after: DraftState): boolean {
  const isUnrelated = generationsAhead(after.writer, before.writer) === undefined;
  return (
    before.edit > before.server &&
    after.edit > before.edit &&
    (isUnrelated || after.editedAt < before.editedAt)
  );
}

/** Whether there is something to send, and nothing in the way. */
export function shouldSend(state: DraftState): boolean {
  return (
    state.account &&
    state.files !== undefined &&
    state.edit > state.server &&
    state.conflict === undefined &&
    state.refused?.edit !== state.edit
  );
}

export function draftReducer(state: DraftState, event: DraftEvent): DraftState {
  const reached = { ...state, link: undefined, isConfirmed: true };
  switch (event.type) {
    case "edited":
      return sameFiles(state.files, event.files) && sameFiles(state.starter, event.starter)
        ? state
        : withText(state, event, event.at);
    case "chosen":
      return {
        ...withText(state.conflict ? onTopOf(state, state.conflict) : state, event, event.at),
        over: true,
      };
    case "recovered": {
      const { at, lineage = state.lineage, writer = state.writer } = event.words;
      return { ...withText(state, event.words, at), lineage, writer };
    }
    case "superseded":
      return superseding(state, event.writer);
    case "device-written":
      return {
        ...state,
        deviceProblem: undefined,
        device: Math.max(state.device, event.edit),
        ...(event.edit === state.edit && state.server < state.edit && { savedAt: event.at }),
      };
    case "device-failed":
      return {
        ...state,
        deviceProblem: event.problem,
        ...(!state.deviceProblem && { writer: event.writer }),
      };
    case "sending-early":
      return state.deviceProblem ? state : { ...state, writer: nextGeneration(state.writer) };
    case "device-text":
      return event.record
        ? meetDevice(state, event.record)
        : { ...state, device: 0, evicted: state.device || state.evicted };
    case "server-saved": {
      const agreed = { ...reached, hasAgreed: true };
      return event.edit === state.edit
        ? savedAs(agreed, event)
        : { ...onTopOf(agreed, event), over: false };
    }
    case "server-text": {
      const met = meetServer({ ...reached, conflict: undefined }, event.text, event.at);
      return met.conflict ? met : { ...met, hasAgreed: true };
    }
    case "server-refused":
      return { ...reached, refused: { edit: event.edit, reason: event.reason } };
    case "link":
      return { ...state, link: event.link, isConfirmed: false };
    case "guest-draft":
      return state.guest?.id === event.guest?.id ? state : { ...state, guest: event.guest };
  }
}

function withText(state: DraftState, { files, starter }: DraftText, at: number): DraftState {
  return { ...state, files, starter: starter ?? state.starter, editedAt: at, edit: state.edit + 1 };
}

/** The account has the newest text, as this save. */
function savedAs(state: DraftState, { revision, lineage, savedAt }: Receipt): DraftState {
  return { ...state, server: state.edit, base: revision, lineage, savedAt, over: false };
}

/** The next save may replace this one. */
function onTopOf(state: DraftState, { revision, lineage }: Receipt): DraftState {
  return {
    ...state,
    base: revision,
    lineage: joinLineages(state.lineage, lineage),
    over: true,
    conflict: undefined,
  };
}

/** The page's text replaces another tab's on the device, so it may also replace that tab's save. */
function superseding(state: DraftState, writer: string): DraftState {
  return (generationsAhead(writer, state.writer) ?? 0) > 0 ? { ...state, writer } : state;
}

/** One text replaces another without a question only if it builds on it. */
function meetServer(state: DraftState, text: ServerText | undefined, at: number): DraftState {
  const { files, lineage, base, edit } = state;
  if (text && sameFiles(files, text.files))
    return savedAs({ ...state, starter: text.starter ?? state.starter }, text);
  if (edit > state.server) {
    if (!text) return state;
    const isKnown = lineage ? buildsOn(lineage, text.lineage) : text.revision === base;
    // A later generation is another tab's work, unless this page began from a record that missed it.
    const ahead = generationsAhead(state.writer, text.writer);
    const isOwn = ahead !== undefined && (ahead >= 0 || state.hasAgreed);
    return isKnown || isOwn ? onTopOf(state, text) : { ...state, conflict: text };
  }
  if (text && (lineage ? buildsOn(text.lineage, lineage) : text.revision > base))
    return savedAs(withText(state, text, at), text);
  // The account has lost this text, as after a backup was restored, so it counts as a new edit.
  return files ? { ...state, edit: edit + 1, lineage: lineage ?? {} } : state;
}

/** The page takes the record that another tab wrote, unless it has an edit of its own to write. */
function meetDevice(state: DraftState, record: Stores["drafts"]): DraftState {
  const { files, starter, base, lineage, writer = state.writer, savedAt, synced } = record;
  // An evicted text is not a new edit, so it must not replace a later one.
  const isContinued = state.edit === state.evicted && !synced && savedAt > state.editedAt;
  if (isUnsaved(state) && !isContinued) return superseding(state, writer);
  const { conflict, lineage: own } = state;
  // A tab that could not write for a while may store a save that the account has since replaced.
  if (
    synced &&
    own &&
    lineage &&
    buildsOn(own, lineage) &&
    !buildsOn(lineage, own) &&
    state.edit <= state.server
  )
    return { ...state, device: 0 };
  const next = sameFiles(state.files, files) ? state : withText(state, record, savedAt);
  return {
    ...next,
    starter,
    base,
    lineage,
    writer,
    savedAt,
    device: next.edit,
    deviceProblem: undefined,
    server: synced ? next.edit : state.server,
    conflict:
      conflict && !synced && !buildsOn(lineage ?? {}, conflict.lineage) ? conflict : undefined,
  };
}

function conflictOf({
  files,
  editedAt,
  savedAt = editedAt,
  conflict,
  guest,
}: DraftState): DraftConflict | undefined {
  if (!files) return undefined;
  if (conflict)
    return {
      here: files,
      hereSavedAt: editedAt,
      there: conflict.files,
      thereSavedAt: conflict.savedAt,
      thereBrowser: conflict.browser,
    };
  if (!guest || sameFiles(guest.files, files)) return undefined;
  return {
    here: guest.files,
    hereSavedAt: guest.savedAt,
    there: files,
    thereSavedAt: savedAt,
    thereBrowser: "",
    isFromGuest: true,
  };
}

/** The state in the words of the page. */
export function statusOf(state: DraftState): DraftStatus {
  const place =
    state.isConfirmed && state.edit <= state.server
      ? "server"
      : state.edit <= state.device
        ? "device"
        : state.deviceProblem
          ? "failed"
          : "unsaved";
  const refused = state.refused?.edit === state.edit ? state.refused : undefined;
  const conflict = conflictOf(state);
  return {
    state: place,
    ...(!state.files && { isEmpty: true }),
    ...(state.savedAt !== undefined && { savedAt: state.savedAt }),
    ...(place === "failed" && { problem: state.deviceProblem }),
    ...(place !== "server" &&
      (refused
        ? { link: "refused", ...(refused.reason && { reason: refused.reason }) }
        : state.link && { link: state.link })),
    ...(conflict && { conflict }),
  };
}
