import { siteOrigin } from "@/lib/site/classes";
import { clientAddress, countHere } from "@/lib/auth";
import { beginLogin } from "@/lib/classes/lti/launch";
import { randomSecret } from "@/lib/classes/lti/tickets";
import { database } from "@/lib/db";
import { browserCookies, browserOf } from "../browser-cookie";
import { launchStep, seeOther } from "../frame-page";

/** Each login writes a row. A whole school may share one address. */
const logins = { name: "lti-login", attempts: 2000, windowMs: 60_000 };

export const POST = launchStep(async (params, request) => {
  countHere(logins, clientAddress(request.headers));
  const origin = siteOrigin(request.headers);
  const browser = browserOf(request) ?? randomSecret();
  const response = seeOther((await beginLogin(database(), params, origin, browser)).href);
  for (const cookie of browserCookies(browser, origin))
    response.headers.append("set-cookie", cookie);
  return response;
});

export const GET = POST;
