import { classSite } from "@/lib/site/classes";
import { signInHere, type Viewer, viewerOfRequest } from "@/lib/auth";
import { confirmPassword } from "@/lib/auth/accounts";
import { accountFor, type Answer } from "@/lib/classes/lti/accounts";
import type { Launch } from "@/lib/classes/lti/claims";
import { enterCourse } from "@/lib/classes/lti/courses";
import { issueTicket, readTicket, redeemTicket } from "@/lib/classes/lti/tickets";
import { database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { browserOf } from "../browser-cookie";
import { hiddenField, launchStep, requireOwnForm, seeOther } from "../frame-page";
import {
  askFirst,
  askToSignIn,
  askToSwitchAccounts,
  askWhetherJoined,
  askWhoseAccount,
} from "./questions";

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
  return enter(request, launch, await viewerOfRequest(request), { isOwnBrowser: true });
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
    if (signedIn?.id !== userId) return enter(request, launch, signedIn, { isOwnBrowser: true });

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
  return enter(request, launch, own ? await viewerOfRequest(request) : null, {
    isOwnBrowser: Boolean(own),
  });
});

async function enter(
  request: Pick<Request, "headers">,
  launch: Launch,
  signedIn: Viewer | null,
  { isOwnBrowser = false, ...answer }: Answer & { readonly isOwnBrowser?: boolean } = {},
): Promise<Response> {
  const site = await classSite();
  const browser = isOwnBrowser ? browserOf(request) : undefined;
  const viewer = await accountFor(site.db, launch, signedIn, answer).catch((error: unknown) => {
    if (!(error instanceof Problem)) throw error;
    if (error.code === "lti-sign-in") return askToSignIn(launch, browser, error);
    if (error.code === "lti-joined-before") return askWhetherJoined(launch, browser, error);
    if (error.code === "lti-other-account") return askToSwitchAccounts(launch, error);
    if (error.code === "lti-whose-account" && signedIn)
      return askWhoseAccount(launch, signedIn, error);
    throw error;
  });
  if (viewer instanceof Response) return viewer;

  const path = await enterCourse(site, viewer, launch);
  await signInHere(site.db, viewer, request.headers, { isFromLms: true });
  return seeOther(`/${launch.locale}${path}`);
}
