import { createHmac, randomBytes } from "node:crypto";
import { secrets } from "@/lib/config";

/**
 * A "device cookie" records the accounts that have signed in with this browser. Password guesses
 * from elsewhere then do not delay their owners here. The cookie signs nobody in.
 *
 * Its value is `<device id>.<mark>.<mark>…`, with one mark (an HMAC) for each account, newest
 * first.
 */
export const knownDeviceCookie = {
  name: "reconcile-known",
  options: { httpOnly: true, sameSite: "lax", path: "/api", maxAge: 365 * 24 * 60 * 60 },
} as const;

const mostAccounts = 20;

/** Returns the device's id, if this account has signed in on the device before. */
export function knownDevice(cookie: string | undefined, email: string): string | undefined {
  const { device, marks } = parseCookie(cookie);
  return device && marks.includes(computeMark(device, email)) ? device : undefined;
}

/** Returns the cookie's new value after a sign-in to the account. */
export function rememberDevice(cookie: string | undefined, email: string): string {
  const { device = randomBytes(12).toString("base64url"), marks } = parseCookie(cookie);
  return [device, ...new Set([computeMark(device, email), ...marks])]
    .slice(0, 1 + mostAccounts)
    .join(".");
}

function parseCookie(cookie = ""): { device: string | undefined; marks: string[] } {
  const [device = "", ...marks] = cookie.split(".");
  return /^[\w-]{16}$/.test(device) ? { device, marks } : { device: undefined, marks: [] };
}

function computeMark(device: string, email: string): string {
  return createHmac("sha256", secrets().session)
    .update(`known device ${device} ${email.trim().toLowerCase()}`)
    .digest("base64url")
    .slice(0, 22);
}
