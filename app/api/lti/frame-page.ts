/**
 * The few pages that an LMS may show in a frame. The rest of the site refuses to be framed, and
 * browsers withhold cookies there, so these are plain forms that carry a ticket.
 */
import { guarded, type Handler } from "@/lib/site/json-route";
import { parseForm, readForm } from "@/lib/site/request-body";
import { randomSecret } from "@/lib/classes/lti/tickets";
import { browserLocale } from "@/lib/content/languages";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/lti";
import { Problem } from "@/lib/i18n/problem";
import type { Incoming } from "@/lib/server/exchange";
import { siteOrigin } from "@/lib/site/classes";
import { frameStyle } from "./frame-style";

export const escapeHtml = (text: string) =>
  text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

export const hiddenField = (name: string, value: string) =>
  `<input type="hidden" name="${name}" value="${escapeHtml(value)}">`;

export const newTabButton = (href: string, text: string) =>
  `<a class="button" href="${escapeHtml(href)}" target="_blank">${escapeHtml(text)}</a>`;

export function framePage(
  locale: Locale,
  title: string,
  html: string,
  { status = 200, script = "", style = "" } = {},
): Response {
  const nonce = randomSecret();
  return new Response(
    `<!doctype html><html lang="${languageTag[locale]}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>${escapeHtml(title)}</title><style>${frameStyle}${style}</style>
<main><h1>${escapeHtml(title)}</h1>${html}</main>${script && `<script nonce="${nonce}">${script}</script>`}</html>`,
    {
      status,
      headers: {
        "content-type": "text/html; charset=utf-8",
        "cache-control": "no-store",
        "content-security-policy": `default-src 'none'; style-src 'unsafe-inline'; script-src 'nonce-${nonce}'; base-uri 'none'; frame-ancestors *`,
      },
    },
  );
}

/** For a form that only a page of ours may send. */
export function requireOwnForm({ headers }: Incoming): void {
  if (headers.get("origin") !== siteOrigin(headers)) throw new Problem("cross-site");
}

export function seeOther(location: string): Response {
  return new Response(null, { status: 303, headers: { location, "cache-control": "no-store" } });
}

/** A step of a launch: it reads a query or a form, and explains a refusal on a page. */
export function launchStep(
  answer: (params: URLSearchParams, request: Incoming) => Promise<Response>,
): Handler {
  return guarded(async (request) => {
    try {
      const params =
        request.method === "POST"
          ? await readForm(request, 200_000)
          : parseForm(new URL(request.url).search);
      return await answer(params, request);
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      return refusalPage(error, await browserLocale(request));
    }
  });
}

function refusalPage({ text, details: { reason }, status }: Problem, locale: Locale): Response {
  const t = messages[locale];
  const parts = [
    escapeHtml(text[locale]),
    typeof reason === "string" && `<code>${escapeHtml(reason)}</code>`,
  ];
  return framePage(
    locale,
    t.refused,
    parts.map((part) => (part ? `<p>${part}</p>` : "")).join(""),
    { status },
  );
}
