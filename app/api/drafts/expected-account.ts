import type { Viewer } from "@/lib/auth";
import { Problem } from "@/lib/i18n/problem";
import { browserName } from "@/lib/progress";

/** A page that was opened by one account must not write into another's, which has signed in since. Pages that do not say whose they are may go on. */
export function checkAccount(request: Pick<Request, "headers">, viewer: Viewer): void {
  const meant = request.headers.get("x-reconcile-account");
  if (meant !== null && meant !== viewer.id) throw new Problem("sign-in-required");
}

/** The browser that asks, in words. */
export function browserOf(request: Pick<Request, "headers">): string {
  return browserName(request.headers.get("user-agent"));
}
