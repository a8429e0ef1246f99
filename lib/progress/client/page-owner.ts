/** The account that this page was opened for. Other tabs can change the browser's account at any time. */
import { isStaticSite } from "@/lib/browser/site-url";
import { Listeners } from "@/lib/browser/store";

/** Holds a digest of the session, a dot, and the account's id. lib/server/reader-cookie.ts sets it. */
export const readerCookieName = "reader";
/** In localStorage: a session that the server has ended, although the browser still has its cookie. */
const endedKey = "reconcile-ended-session";

const listeners = new Listeners();
let channel: BroadcastChannel | undefined;
let endedSession = "";
let owner = browserAccount();
let guestHolds = 0;
let hasChanged = false;

/** Identifies the browser's session. It is "" for a guest. */
export function currentSession(): string {
  // On a static site, the cookie would be that of a server elsewhere on this host.
  if (typeof document === "undefined" || isStaticSite()) return "";
  return new RegExp(`(?:^|; )${readerCookieName}=([^;]*)`).exec(document.cookie)?.[1] ?? "";
}

function browserAccount(): string | null {
  const session = currentSession();
  if (session === "") return null;
  try {
    endedSession = localStorage.getItem(endedKey) ?? endedSession;
  } catch {
    // Without storage, each page learns it from the server.
  }
  return session === endedSession ? null : (session.split(".")[1] ?? null);
}

/** The account's id, or null for a guest. A guest's page joins the first account that signs in, as their work does. */
export function pageOwner(): string | null {
  if (guestHolds === 0) owner ??= browserAccount();
  return owner;
}

/** Keeps a guest's page from joining an account, for a part that cannot switch. Returns the function that ends this. */
export function holdOwner(): () => void {
  pageOwner();
  guestHolds += 1;
  return () => void (guestHolds -= 1);
}

/** The account that the page's requests name, if any. */
export function expectedAccount(): string | undefined {
  return pageOwner() ?? (guestHolds > 0 ? "guest" : undefined);
}

export const isOwnerCurrent = (): boolean => pageOwner() === browserAccount();

/** Whether the page must hide its content, as of the last {@link checkOwner}. */
export const hasAccountChanged = (): boolean => hasChanged;

/** After a sign-out the page only hides, because the same person may sign in again. For another account, it reloads. */
export function checkOwner(): void {
  hasChanged = !isOwnerCurrent();
  listeners.notify();
  if (hasChanged && browserAccount() !== null) reloadIfSafe();
}

/** A part with work that only the page has asks before the page unloads. Such a page waits for its owner. */
function reloadIfSafe(): void {
  if (window.dispatchEvent(new Event("beforeunload", { cancelable: true }))) location.reload();
}

function rememberEnded(session: string): void {
  endedSession = session;
  try {
    localStorage.setItem(endedKey, session);
  } catch {
    // The next page asks the server again.
  }
}

/** @param showsWork whether the page has opened its owner's work. If not, it becomes a guest's page */
export function noteSessionEnded(showsWork: boolean): void {
  rememberEnded(currentSession());
  if (!showsWork) owner = null;
  checkOwner();
}

/** The server has accepted the browser's session, which may be another account's. */
export function noteSessionValid(): void {
  if (endedSession !== "") rememberEnded("");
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
