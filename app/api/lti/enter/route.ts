import { classSite, siteOrigin } from "@/lib/site/classes";
import { signInHere, type Viewer, viewerOfRequest } from "@/lib/auth";
import { cookieOf } from "@/lib/auth/session-cookie";
import { accountFor } from "@/lib/classes/lti/accounts";
import { enterCourse } from "@/lib/classes/lti/courses";
import { readTicket, redeemTicket } from "@/lib/classes/lti/tickets";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import { Problem } from "@/lib/i18n/problem";
import { browserCookie, framePage, hiddenField, launchStep, seeOther } from "../frame-page";

/** Signs in the browser that started the launch. In a frame, or in another browser, it asks first. */
export const GET = launchStep(async (query, request) => {
  const ticket = query.get("ticket") ?? "";
  const { launch, browser } = await readTicket(database(), "enter", ticket);
  const framed = request.headers.get("sec-fetch-dest") === "iframe";
  if (!framed && cookieOf(request)(browserCookie) === browser)
    return enter(request, ticket, await viewerOfRequest(request));
  const t = messages[launch.locale];
  return framePage(
    launch.locale,
    t.continueAs(launch.person.name),
    `<p>${t.continueText}</p>
    <form method="post" action="/api/lti/enter" target="_blank">${hiddenField("ticket", ticket)}<button>${t.open}</button></form>`,
  );
});

/** Someone else may have started this launch, so it is never linked to the account that is signed in. */
export const POST = launchStep(async (form, request) => {
  if (request.headers.get("origin") !== siteOrigin(request.headers))
    throw new Problem("cross-site");
  return enter(request, form.get("ticket") ?? "", null);
});

async function enter(
  request: Pick<Request, "headers">,
  ticket: string,
  signedIn: Viewer | null,
): Promise<Response> {
  const site = await classSite();
  const { launch } = await redeemTicket(site.db, "enter", ticket);
  const viewer = await accountFor(site.db, launch, signedIn);
  const path = await enterCourse(site, viewer, launch);
  await signInHere(site.db, viewer, request.headers);
  return seeOther(`/${launch.locale}${path}`);
}
