/** The pages on which a launch asks which account is the person's. Their forms post to the route. */
import type { Viewer } from "@/lib/auth";
import type { Launch } from "@/lib/classes/lti/claims";
import { issueTicket } from "@/lib/classes/lti/tickets";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import type { Problem } from "@/lib/i18n/problem";
import { escapeHtml, framePage, hiddenField } from "../frame-page";

const answerForm = (content: string, attributes = ""): string =>
  `<form method="post" action="/api/lti/enter"${attributes}>${content}</form>`;

const button = (text: string): string => `<button>${text}</button>`;

export function askFirst({ locale, person }: Launch, field: string): Response {
  const t = messages[locale];
  return framePage(
    locale,
    t.continueAs(person.name),
    `<p>${t.continueText}</p>
    ${answerForm(field + button(t.open), ' target="_blank"')}`,
  );
}

/**
 * A link to the sign-in page, which then continues the launch.
 * @param browser undefined if another browser has started the launch, which must not get an account here
 */
async function signInLink(launch: Launch, browser: string | undefined, text: string) {
  const query = new URLSearchParams({ from: "lms" });
  if (browser) {
    const ticket = await issueTicket(database(), "enter", { launch, browser });
    query.set("next", `/api/lti/enter?ticket=${ticket}`);
  }
  return `<a class="button" href="${escapeHtml(`/${launch.locale}/sign-in?${query}`)}">${text}</a>`;
}

/** The account that the person seems to have is usually theirs, so signing in is the main action. */
export async function askToSignIn(
  launch: Launch,
  browser: string | undefined,
  { text, status }: Problem,
): Promise<Response> {
  const { locale } = launch;
  const t = messages[locale];
  const ticket = await issueTicket(database(), "disown", { launch });
  return framePage(
    locale,
    t.signInFirst,
    `<p>${escapeHtml(text[locale])}</p>
    <p>${await signInLink(launch, browser, t.signIn)}</p>
    <details><summary>${t.disown.title}</summary><p>${t.disown.text}</p>
    ${answerForm(hiddenField("disown", ticket) + button(t.disown.submit))}</details>`,
    { status, style: "summary { margin-block: 1.5rem .5rem; cursor: pointer; }" },
  );
}

export async function askWhetherJoined(
  launch: Launch,
  browser: string | undefined,
  { text, status }: Problem,
): Promise<Response> {
  const { locale } = launch;
  const t = messages[locale].joined;
  const ticket = await issueTicket(database(), "new", { launch });
  return framePage(
    locale,
    t.title,
    `<p>${escapeHtml(text[locale])}</p>
    <p>${await signInLink(launch, browser, t.yes)}</p>
    ${answerForm(hiddenField("new", ticket) + button(t.no))}`,
    { status },
  );
}

/** On a shared computer, the account that is signed in may be a classmate's. */
export async function askWhoseAccount(
  launch: Launch,
  { id: userId, name, email, hasPassword }: Viewer,
  { text, status }: Problem,
): Promise<Response> {
  const { locale, person } = launch;
  const t = messages[locale].whose;
  const ticket = await issueTicket(database(), "whose", { launch, userId });
  const password = `<p><label>${t.password}<input class="field" name="password" type="password" autocomplete="off" required></label></p>`;
  const choices = `<button name="mine" value="yes">${t.yes}</button> <button formnovalidate>${t.no}</button>`;
  return framePage(
    locale,
    t.title(email),
    `<p>${escapeHtml(t.names(person.name, name))}</p><p>${escapeHtml(text[locale])}</p>
    ${answerForm(hiddenField("whose", ticket) + (hasPassword ? password : "") + choices)}`,
    { status, style: "button { margin: 0 .5rem .5rem 0; }" },
  );
}

export async function askToSwitchAccounts(
  launch: Launch,
  { text, status }: Problem,
): Promise<Response> {
  const { locale, person } = launch;
  const t = messages[locale];
  const ticket = await issueTicket(database(), "new", { launch });
  return framePage(
    locale,
    t.continueAs(person.name),
    `<p>${escapeHtml(text[locale])}</p>
    ${answerForm(hiddenField("new", ticket) + button(t.open))}`,
    { status },
  );
}
