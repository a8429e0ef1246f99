/**
 * A browser has this cookie once somebody has said that others use it too. Its sessions then end
 * when it quits. The cookie outlasts them, so it also covers a launch from an LMS, which has no form.
 */
export const sharedComputerCookie = "reconcile-shared";

/** @param cookie looks up one of the browser's cookies */
export function isSharedComputer(cookie: (name: string) => string | undefined): boolean {
  return cookie(sharedComputerCookie) === "1";
}
