/** Keeps a shared run during a sign-in. */
import { linkPrefix } from "@/lib/contract/run-link";
import { runFragment } from "./run-fragment";

const key = "reconcile.run-after-sign-in";

/** Keeps this page's run in the tab, because signing in may lead through other pages and sites. */
export function holdRunFor(page: string): void {
  if (!runFragment()) return;
  try {
    sessionStorage.setItem(key, new URL(page, location.href).pathname + runFragment());
  } catch {
    // Signing in with a password passes the fragment on without storage.
  }
}

/** Puts the run that is held for this page back into the URL, once. */
export function restoreHeldRun(): void {
  try {
    const held = sessionStorage.getItem(key);
    if (!held?.startsWith(location.pathname + linkPrefix)) return;
    sessionStorage.removeItem(key);
    if (!runFragment()) history.replaceState(history.state, "", held);
  } catch {
    // A browser without storage holds no run.
  }
}
