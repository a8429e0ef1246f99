/**
 * A browser has this cookie once somebody has said that others use it too. Its sessions then end
 * when it quits. The cookie outlasts them, so it also covers the next person's sign-in.
 */
export const sharedComputerCookie = "reconcile-shared";

/** @param cookie looks up one of the browser's cookies */
export function isSharedComputer(cookie: (name: string) => string | undefined): boolean {
  return cookie(sharedComputerCookie) === "1";
}

/** Whether a session's cookies get no expiry date. One from an LMS ends as the LMS's own does. */
export function endsWithBrowser(
  session: { readonly isFromLms?: unknown } | null | undefined,
  cookie: (name: string) => string | undefined,
): boolean {
  return session?.isFromLms === true || isSharedComputer(cookie);
}

export const sharedComputerSeconds = 365 * 24 * 60 * 60;

/**
 * The Set-Cookie values that renew the cookie, if the browser has it. Safari deletes a cookie that
 * a script has set after a week without a visit, but keeps one from the server.
 */
export function renewSharedComputer(cookie: (name: string) => string | undefined): string[] {
  if (!isSharedComputer(cookie)) return [];
  return [`${sharedComputerCookie}=1; Path=/; SameSite=Lax; Max-Age=${sharedComputerSeconds}`];
}
