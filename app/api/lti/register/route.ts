import { siteOrigin } from "@/lib/site/classes";
import { checkRegistration, register } from "@/lib/classes/lti/registration";
import { browserLocale } from "@/lib/content/languages";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import { escapeHtml, framePage, hiddenField, launchStep, requireOwnForm } from "../frame-page";

/** Asks first, so that the admin sees which LMS it is, and a link preview does not use up the link. */
export const GET = launchStep(async (query, request) => {
  const { host } = await checkRegistration(database(), query);
  const locale = await browserLocale(request);
  const { register: t, admin } = messages[locale];
  const fields = ["ticket", "openid_configuration", "registration_token"].map((name) =>
    hiddenField(name, query.get(name) ?? ""),
  );
  return framePage(
    locale,
    t.title(host),
    `<p>${t.text}</p>
    <form method="post" action="/api/lti/register">${fields.join("")}
      <label>${admin.fields.name}<input class="field" name="name" value="${escapeHtml(host)}" maxlength="80" required></label>
      <button>${t.submit}</button>
    </form>`,
  );
});

export const POST = launchStep(async (form, request) => {
  requireOwnForm(request);
  const { name } = await register(database(), form, siteOrigin(request.headers));
  const locale = await browserLocale(request);
  const t = messages[locale].register;
  return framePage(locale, t.done(name), `<p>${t.doneText}</p><button>${t.close}</button>`, {
    script: `document.querySelector("button").onclick = () =>
      (window.opener ?? window.parent).postMessage({ subject: "org.imsglobal.lti.close" }, "*");`,
  });
});
