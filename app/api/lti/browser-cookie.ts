/** Ties a launch to the browser that started it. */
import { cookieOf } from "@/lib/auth/session-cookie";

const inTab = "reconcile-lti";
const inFrame = "reconcile-lti-frame";

export function browserOf(request: Pick<Request, "headers">): string | undefined {
  const cookie = cookieOf(request);
  return [cookie(inTab), cookie(inFrame)].find((value) => value && /^[\w-]{1,64}$/.test(value));
}

/** In another site's frame, browsers keep only a partitioned cookie, and that needs https. */
export function browserCookies(browser: string, origin: string): string[] {
  const common = `${browser}; Path=/api/lti; HttpOnly`;
  return [
    `${inTab}=${common}; SameSite=Lax${origin.startsWith("https:") ? "; Secure" : ""}`,
    `${inFrame}=${common}; SameSite=None; Secure; Partitioned`,
  ];
}
