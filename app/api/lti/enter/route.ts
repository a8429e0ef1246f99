import { classSite } from "@/lib/site/classes";
import { signInHere, type Viewer, viewerOfRequest } from "@/lib/auth";
import { confirmPassword } from "@/lib/auth/accounts";
import { accountFor, type Answer } from "@/lib/classes/lti/accounts";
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
    return enter(request, launch, null, { isDisowned: true });
  }

  const isNew = form.get("new");
  if (isNew) {
    const { launch } = await redeemTicket(database(), "new", isNew);
    return enter(request, launch, null, { isNewToClass: true });
  }

  const whose = form.get("whose");
  if (whose) {
    const { launch, userId } = await redeemTicket(database(), "whose", whose);
    const signedIn = form.has("mine") ? await viewerOfRequest(request) : null;
    if (signedIn?.id !== userId) return enter(request, launch, signedIn);

    // The link outlasts this session, so a classmate at the same computer must not be able to make it.
    try {
      await confirmPassword(database(), signedIn, form.get("password") ?? undefined);
    } catch (error) {
      if (error instanceof Problem) return askWhoseAccount(launch, signedIn, error);
      throw error;
    }
    return enter(request, launch, signedIn, { ownAccountId: userId });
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

const signInPath = (locale: Launch["locale"]): string => `/${locale}/sign-in?from=lms`;

/** The account that the person seems to have is usually theirs, so signing in is the main action. */
async function askToSignIn(launch: Launch, { text, status }: Problem): Promise<Response> {
  const { locale } = launch;
  const t = messages[locale];
  const ticket = await issueTicket(database(), "disown", { launch });
  return framePage(
    locale,
    t.refused,
    `<p>${escapeHtml(text[locale])}</p>
    <p>${newTabButton(signInPath(locale), t.signIn)}</p>
    <details><summary>${t.disown.title}</summary><p>${t.disown.text}</p>
    <form method="post" action="/api/lti/enter">${hiddenField("disown", ticket)}<button>${t.disown.submit}</button></form></details>`,
    { status, style: "summary { margin-block: 1.5rem .5rem; cursor: pointer; }" },
  );
}

async function askWhetherJoined(launch: Launch, { text, status }: Problem): Promise<Response> {
  const { locale } = launch;
  const t = messages[locale].joined;
  const ticket = await issueTicket(database(), "new", { launch });
  return framePage(
    locale,
    t.title,
    `<p>${escapeHtml(text[locale])}</p>
    <p>${newTabButton(signInPath(locale), t.yes)}</p>
    <form method="post" action="/api/lti/enter">${hiddenField("new", ticket)}<button>${t.no}</button></form>`,
    { status },
  );
}

/** On a shared computer, the account that is signed in may be a classmate's. */
async function askWhoseAccount(
  launch: Launch,
  { id: userId, name, email, hasPassword }: Viewer,
  { text, status }: Problem,
): Promise<Response> {
  const { locale, person } = launch;
  const t = messages[locale].whose;
  const ticket = await issueTicket(database(), "whose", { launch, userId });
  const password = `<p><label>${t.password}<input class="field" name="password" type="password" autocomplete="off" required></label></p>`;
  return framePage(
    locale,
    t.title(email),
    `<p>${escapeHtml(t.names(person.name, name))}</p><p>${escapeHtml(text[locale])}</p>
    <form method="post" action="/api/lti/enter">${hiddenField("whose", ticket)}${hasPassword ? password : ""}
    <button name="mine" value="yes">${t.yes}</button> <button formnovalidate>${t.no}</button></form>`,
    { status, style: "button { margin: 0 .5rem .5rem 0; }" },
  );
}

async function enter(
  request: Pick<Request, "headers">,
  launch: Launch,
  signedIn: Viewer | null,
  answer?: Answer,
): Promise<Response> {
  const site = await classSite();
  const viewer = await accountFor(site.db, launch, signedIn, answer).catch((error: unknown) => {
    if (!(error instanceof Problem)) throw error;
    if (error.code === "lti-sign-in") return askToSignIn(launch, error);
    if (error.code === "lti-joined-before") return askWhetherJoined(launch, error);
    if (error.code === "lti-whose-account" && signedIn)
      return askWhoseAccount(launch, signedIn, error);
    throw error;
  });
  if (viewer instanceof Response) return viewer;

  const path = await enterCourse(site, viewer, launch);
  await signInHere(site.db, viewer, request.headers, { isSignUp: viewer.isNew, isFromLms: true });
  return seeOther(`/${launch.locale}${path}`);
}
