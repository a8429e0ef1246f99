/** The account that this page was opened for. Other tabs can change the browser's account at any time. */
import { readCookie } from "@/lib/browser/cookies";
import { isStaticSite } from "@/lib/browser/site-url";
import { Listeners } from "@/lib/browser/store";

/** Names the session and its account. lib/server/reader-cookie.ts sets it. */
export const readerCookieName = "reader";
/** In localStorage: a session that the server has ended, although the browser still has its cookie. */
const endedKey = "reconcile-ended-session";
/** In localStorage: a session, and whether the guest's work is its user's. */
const answerKey = "reconcile-guest-answer";

const listeners = new Listeners();
let channel: BroadcastChannel | undefined;
/** Stands in for localStorage where the browser refuses it. The next page then asks again. */
const unstored = new Map<string, string>();
let owner = browserAccount();
let guestHolds = 0;
let hasOpenedWork = false;
let hasChanged = false;

/** Identifies the browser's session. It is "" for a guest. */
export function currentSession(): string {
  // On a static site, the cookie would be that of a server elsewhere on this host.
  if (typeof document === "undefined" || isStaticSite()) return "";
  return readCookie(readerCookieName) ?? "";
}

/** The account of the browser's session, unless the session is known to have ended. */
export function browserAccount(): string | null {
  const session = currentSession();
  return session === "" || session === recall(endedKey) ? null : (session.split(".")[1] ?? null);
}

function recall(key: string): string {
  try {
    return unstored.get(key) ?? localStorage.getItem(key) ?? "";
  } catch {
    return "";
  }
}

function remember(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
    unstored.delete(key);
  } catch {
    unstored.set(key, value);
  }
}

/** Whether the signed-in person has said that this browser's guest work is theirs. Undefined until they answer. */
export function guestAnswer(): boolean | undefined {
  const session = currentSession();
  const [answered, isOwn] = recall(answerKey).split(" ");
  return session && answered === session ? isOwn === "true" : undefined;
}

/** An answer lasts for one session, because the next guest may be somebody else. */
export function noteGuestAnswer(isOwn: boolean): void {
  const answer = `${currentSession()} ${isOwn}`;
  if (recall(answerKey) === answer) return;
  remember(answerKey, answer);
  channel?.postMessage("");
}

/** The account's id, or null for a guest. A guest's page joins an account only if the work on it may. */
export function pageOwner(): string | null {
  if (owner === null && guestHolds === 0 && (!hasOpenedWork || guestAnswer()))
    owner = browserAccount();
  return owner;
}

/** Call it when the page opens its owner's work. */
export function noteWorkOpened(): void {
  hasOpenedWork = true;
}

/** Keeps a guest's page from joining an account, for a part that cannot switch. Returns the function that ends this. */
export function holdOwner(): () => void {
  pageOwner();
  guestHolds += 1;
  return () => void (guestHolds -= 1);
}

/** The account that the page's requests name, if any. */
export function expectedAccount(): string | undefined {
  return pageOwner() ?? (hasOpenedWork || guestHolds > 0 ? "guest" : undefined);
}

export const isOwnerCurrent = (): boolean => pageOwner() === browserAccount();

/** Whether the page must hide its content, as of the last {@link checkOwner}. */
export const hasAccountChanged = (): boolean => hasChanged;

/** After a sign-out the page only hides, because the same person may sign in again. For another account, it reloads. */
export function checkOwner(): void {
  hasChanged = !isOwnerCurrent();
  listeners.notify();
  // A guest's page can still join the account, once another tab has the answer.
  const mayJoin = owner === null && guestHolds === 0 && guestAnswer() === undefined;
  if (hasChanged && !mayJoin && browserAccount() !== null) reloadIfSafe();
}

/** A part with work that only the page has asks before the page unloads. Such a page waits for its owner. */
function reloadIfSafe(): void {
  if (window.dispatchEvent(new Event("beforeunload", { cancelable: true }))) location.reload();
}

/** Hides the account's pages in all tabs. If this page has opened no work yet, it becomes a guest's. */
export function noteSessionEnded(): void {
  remember(endedKey, currentSession());
  if (!hasOpenedWork) owner = null;
  channel?.postMessage("");
}

/** The server has accepted the browser's session, which may be another account's. */
export function noteSessionValid(): void {
  if (recall(endedKey) !== "") remember(endedKey, "");
  checkOwner();
}

/** Tells the other tabs of a sign-out. The server would delete the cookie only with the next page. */
export function noteSignedOut(): void {
  document.cookie = `${readerCookieName}=; path=/; max-age=0`;
  channel?.postMessage("");
}

/** Calls back after each check. Returns the function that unsubscribes. */
export const subscribeToOwner = listeners.subscribe;

/** Checks the owner whenever a page opens in another tab, or this one is shown again. Returns the function that stops it. */
export function watchOwner(): () => void {
  const opened = (channel = new BroadcastChannel("reconcile-account"));
  const onShown = (): void => {
    if (document.visibilityState === "visible") checkOwner();
  };
  opened.onmessage = checkOwner;
  opened.postMessage("");
  document.addEventListener("visibilitychange", onShown);
  checkOwner();
  return () => {
    document.removeEventListener("visibilitychange", onShown);
    opened.close();
    channel = undefined;
  };
}
