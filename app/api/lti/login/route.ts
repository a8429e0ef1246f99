import { siteOrigin } from "@/lib/site/classes";
import { clientAddress, countHere } from "@/lib/auth";
import { cookieOf } from "@/lib/auth/session-cookie";
import { beginLogin } from "@/lib/classes/lti/launch";
import { randomSecret } from "@/lib/classes/lti/tickets";
import { database } from "@/lib/db";
import { browserCookie, launchStep, seeOther } from "../frame-page";

/** Each login writes a row. A whole school may share one address. */
const logins = { name: "lti-login", attempts: 2000, windowMs: 60_000 };

export const POST = launchStep(async (params, request) => {
  countHere(logins, clientAddress(request.headers));
  const origin = siteOrigin(request.headers);
  const browser = cookieOf(request)(browserCookie)?.slice(0, 64) || randomSecret();
  const response = seeOther((await beginLogin(database(), params, origin, browser)).href);
  const secure = origin.startsWith("https:") ? "; Secure" : "";
  response.headers.append(
    "set-cookie",
    `${browserCookie}=${browser}; Path=/api/lti; HttpOnly; SameSite=Lax${secure}`,
  );
  return response;
});

export const GET = POST;
