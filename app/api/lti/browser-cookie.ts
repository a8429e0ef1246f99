/** Ties a launch to the browser that started it. */
import { cookieOf } from "@/lib/auth/session-cookie";

const tabCookieName = "reconcile-lti";
const frameCookieName = "reconcile-lti-frame";

export function browserOf(request: Pick<Request, "headers">): string | undefined {
  const cookie = cookieOf(request);
  return [cookie(tabCookieName), cookie(frameCookieName)].find(
    (value) => value && /^[\w-]{1,64}$/.test(value),
  );
}

/** In another site's frame, browsers keep only a partitioned cookie, and that needs https. */
export function browserCookies(browser: string, origin: string): string[] {
  const common = `${browser}; Path=/api/lti; HttpOnly`;
  return [
    `${tabCookieName}=${common}; SameSite=Lax${origin.startsWith("https:") ? "; Secure" : ""}`,
    `${frameCookieName}=${common}; SameSite=None; Secure; Partitioned`,
  ];
}
