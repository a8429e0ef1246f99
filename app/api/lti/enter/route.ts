import { classSite } from "@/lib/site/classes";
import { signInHere, type Viewer, viewerOfRequest } from "@/lib/auth";
import { accountFor } from "@/lib/classes/lti/accounts";
import type { Launch } from "@/lib/classes/lti/claims";
import { enterCourse } from "@/lib/classes/lti/courses";
import { issueTicket, readTicket, redeemTicket } from "@/lib/classes/lti/tickets";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import { Problem } from "@/lib/i18n/problem";
import { browserOf } from "../browser-cookie";
import {
  escapeHtml,
  framePage,
  hiddenField,
  launchStep,
  newTabButton,
  requireOwnForm,
  seeOther,
} from "../frame-page";

/**
 * Signs in the browser that started the launch. In a frame, or in another browser, it asks first.
 * Only the browser that started a launch may link it to the account that is signed in.
 */
export const GET = launchStep(async (query, request) => {
  const db = database();
  const ticket = query.get("ticket") ?? "";
  const { launch, browser } = await readTicket(db, "enter", ticket);
  if (browserOf(request) !== browser) return askFirst(launch, hiddenField("ticket", ticket));
  await redeemTicket(db, "enter", ticket);
  // Browsers leave this header out on plain http.
  const destination = request.headers.get("sec-fetch-dest");
  if (destination === null ? launch.framed : destination !== "document")
    return askFirst(launch, hiddenField("own", await issueTicket(db, "enter-own", { launch })));
  return enter(request, launch, await viewerOfRequest(request));
});

export const POST = launchStep(async (form, request) => {
  requireOwnForm(request);
  const disown = form.get("disown");
  if (disown) {
    const { launch } = await redeemTicket(database(), "disown", disown);
    return enter(request, launch, null, { isAddressDisowned: true });
  }

  const own = form.get("own");
  const { launch } = await (own
    ? redeemTicket(database(), "enter-own", own)
    : redeemTicket(database(), "enter", form.get("ticket") ?? ""));
  return enter(request, launch, own ? await viewerOfRequest(request) : null);
});

function askFirst({ locale, person }: Launch, field: string): Response {
  const t = messages[locale];
  return framePage(
    locale,
    t.continueAs(person.name),
    `<p>${t.continueText}</p>
    <form method="post" action="/api/lti/enter" target="_blank">${field}<button>${t.open}</button></form>`,
  );
}

/** The account with the person's address is usually theirs, so signing in is the main action. */
async function askWhoseAccount(launch: Launch, { text, status }: Problem): Promise<Response> {
  const { locale } = launch;
  const t = messages[locale];
  const ticket = await issueTicket(database(), "disown", { launch });
  return framePage(
    locale,
    t.refused,
    `<p>${escapeHtml(text[locale])}</p>
    <p>${newTabButton(`/${locale}/sign-in`, t.signIn)}</p>
    <details><summary>${t.disown.title}</summary><p>${t.disown.text}</p>
    <form method="post" action="/api/lti/enter">${hiddenField("disown", ticket)}<button>${t.disown.submit}</button></form></details>`,
    { status, style: "summary { margin-block: 1.5rem .5rem; cursor: pointer; }" },
  );
}

async function enter(
  request: Pick<Request, "headers">,
  launch: Launch,
  signedIn: Viewer | null,
  options?: { isAddressDisowned: boolean },
): Promise<Response> {
  const site = await classSite();
  const viewer = await accountFor(site.db, launch, signedIn, options).catch((error: unknown) => {
    if (error instanceof Problem && error.code === "lti-sign-in") return error;
    throw error;
  });
  if (viewer instanceof Problem) return askWhoseAccount(launch, viewer);

  const path = await enterCourse(site, viewer, launch);
  await signInHere(site.db, viewer, request.headers, { isSignUp: viewer.isNew });
  return seeOther(`/${launch.locale}${path}`);
}
