import { storageName } from "@/lib/browser/site-url";
import { Listeners } from "@/lib/browser/store";
import type { EvidenceByLab } from "@/lib/contract/evidence";
import { mayHoldRecords, ownersHere } from "./database-name";
import {
  browserAccount,
  checkOwner,
  currentSession,
  isOwnerCurrent,
  noteSessionEnded,
  noteSignedOut,
  pageOwner,
} from "./page-owner";
import type { ChosenTrack } from "./items/track-item";
import type { OwnedProgress } from "./progress";

/**
 * The visitor and their progress. The server renders the same page for everybody, so all personal
 * parts come from here, for guests and accounts alike. The previous page's value is available at
 * once, from localStorage, and is updated a moment later.
 */
export interface Reader {
  /** Null is a guest. Undefined: signed in, but the server has not said yet as whom. */
  readonly viewer: { readonly id: string; readonly name: string } | null | undefined;
  /** Ids of the lessons that were read. */
  readonly lessons: readonly string[];
  /** Their passes of stages, labs and missions, in any browser and on the server. */
  readonly evidence: EvidenceByLab;
  /** Id of the lab that was worked at last; "" if there is none. */
  readonly lab: string;
  /** When changed code was last run in `lab`, in ms since the epoch; 0 if never. */
  readonly editedAt: number;
  /** The few lessons, missions and labs in which something was finished since they started their track, newest first. Each is a `stepKey`. */
  readonly recent: readonly string[];
  /** When they last finished something. */
  readonly doneAt: number;
}

/** The reader as it is stored in localStorage for the next page. */
interface Kept extends Reader {
  /** The session that this was true for; "" for a guest. */
  readonly session: string;
  /** When the account was last asked, in ms since the epoch. */
  readonly askedAt: number;
  /** They were in no class when a page last asked, so their next step does not wait for one. */
  readonly hasNoClass?: boolean;
  /** A copy of their item, for the first paint. Pages use `useChosenTrack`. */
  readonly chosenTrack?: ChosenTrack | undefined;
}

/** In localStorage. The script in the page's header reads the name from it before the first paint. */
export const readerKey = storageName("reconcile-reader");

/**
 * In localStorage: the id of the track that was just chosen, until its owner's items have it. The
 * script in the page's header reads it too.
 */
export const trackKey = storageName("reconcile-track");

const noProgress = {
  lessons: [],
  evidence: {},
  lab: "",
  editedAt: 0,
  recent: [],
  doneAt: 0,
  chosenTrack: undefined,
} as const;
/** The reader for whom the server renders pages: unknown, and without progress. */
export const anybody: Reader = { viewer: undefined, ...noProgress };
const nobody = { ...noProgress, viewer: null, askedAt: 0 };

const listeners = new Listeners();
let cachedReader: Kept | undefined;

export function currentReader(): Kept {
  return (cachedReader ??= loadReader());
}

function loadReader(): Kept {
  const session = currentSession();
  const stored = readStoredReader();
  // An earlier release kept no evidence here, so the account has to be asked again.
  if (stored?.session === session)
    return { ...noProgress, ...stored, askedAt: stored.evidence ? stored.askedAt : 0 };
  return { ...noProgress, session, askedAt: 0, viewer: session === "" ? null : undefined };
}

function readStoredReader(): Kept | undefined {
  try {
    return (JSON.parse(localStorage.getItem(readerKey) ?? "null") as Kept | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Notes what has been learned of the reader, for this page and the next ones. */
export function noteReader(changes: Partial<Omit<Kept, "session">>): void {
  // The next pages belong to somebody else.
  if (!isOwnerCurrent()) return;
  const before = JSON.stringify(currentReader());
  const hasSignedIn = currentReader().viewer === null && pageOwner() !== null;
  cachedReader = {
    ...(hasSignedIn ? loadReader() : currentReader()),
    ...changes,
    session: currentSession(),
  };
  if (JSON.stringify(cachedReader) === before) return;
  storeReader(cachedReader);
  listeners.notify();
}

function storeReader(reader: Kept): void {
  try {
    localStorage.setItem(readerKey, JSON.stringify(reader));
  } catch {
    // The next page has to ask again.
  }
}

/** Lets the next page show the name at once. This page may remain the guest's. */
export function noteSignedIn(viewer: Reader["viewer"]): void {
  storeReader({ ...loadReader(), viewer });
}

/** Leaves nothing of the reader to the next pages, and has the other tabs hide their work. */
export function forgetReader(): void {
  noteReader(nobody);
  noteSignedOut();
}

/** The server has refused `session`. Nothing of its account is shown any longer, and its work stays stored. */
export function noteSessionRefused(session: string): void {
  // Somebody may have signed in while the request was under way.
  if (session === currentSession() && browserAccount() !== null) {
    cachedReader = { ...nobody, session };
    storeReader(cachedReader);
    noteSessionEnded();
    listeners.notify();
    checkOtherAccounts();
  }
  checkOwner();
}

/** An account that has work here, and is not signed in, may have been deleted elsewhere. */
function checkOtherAccounts(): void {
  ownersHere()
    .then(async (owners) => {
      const ids = owners.filter((id) => id !== browserAccount());
      if (ids.length > 0) await (await import("./deleted-accounts")).forgetDeletedAccounts(ids);
    })
    // The next page asks again.
    .catch(() => undefined);
}

/**
 * Drops the cached reader when another tab has stored a new one, or when this page returns from the
 * back/forward cache.
 */
function reloadReader(event: StorageEvent | PageTransitionEvent): void {
  if ("persisted" in event ? !event.persisted : event.key !== null && event.key !== readerKey)
    return;
  cachedReader = undefined;
  listeners.notify();
}

/** Calls `listener` when the reader changes. Returns the function that unsubscribes. */
export function watchReader(listener: () => void): () => void {
  if (listeners.size === 0) {
    window.addEventListener("storage", reloadReader);
    window.addEventListener("pageshow", reloadReader);
  }
  const unsubscribe = listeners.subscribe(listener);
  return () => {
    unsubscribe();
    if (listeners.size > 0) return;
    window.removeEventListener("storage", reloadReader);
    window.removeEventListener("pageshow", reloadReader);
  };
}

/**
 * Opens the reader's records in this browser, after merging the account's into them. The code for
 * this is imported lazily, to keep a page's first load small.
 */
export async function readerProgress(): Promise<OwnedProgress> {
  return (await import("./reader-records")).exchangedRecords();
}

/**
 * Sends the account's unsent work now, and whenever the network returns. Returns the function that stops it.
 * Every page calls it, so it also removes the work of deleted accounts.
 * @param sendMore sends the work that is not among the account's records
 */
export function sendUnsentWork(sendMore?: () => Promise<unknown>): () => void {
  function send(): void {
    if (pageOwner() === null || !isOwnerCurrent()) return;
    const sendingRecords = import("./reader-records").then(async (records) => {
      await records.sendUnsent();
      await records.sendUnverified();
    });
    // After a failure, the work stays in the browser for the next page.
    void Promise.allSettled([sendingRecords, sendMore?.()]);
  }
  checkOtherAccounts();
  send();
  window.addEventListener("online", send);
  return () => window.removeEventListener("online", send);
}

/** Asks the account for its progress, however recently that was done. */
export function refreshReader(): void {
  if (pageOwner() === null) return;
  noteReader({ askedAt: 0 });
  void readerProgress().catch(() => undefined);
}

/** As {@link readerProgress}, to look something up: null on a guest's first visit, where there is nothing to find and no code to load. */
export async function knownProgress(): Promise<OwnedProgress | null> {
  return currentReader().session !== "" || (await mayHoldRecords()) ? readerProgress() : null;
}
