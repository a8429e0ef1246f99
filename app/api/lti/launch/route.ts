import { itemOptions } from "@/app/[locale]/classes/_parts/messages";
import { classSite, siteOrigin } from "@/lib/site/classes";
import { verifyLaunch } from "@/lib/classes/lti/launch";
import { issueTicket } from "@/lib/classes/lti/tickets";
import * as classes from "@/lib/i18n/messages/classes";
import * as messages from "@/lib/i18n/messages/lti";
import { escapeHtml, framePage, hiddenField, launchStep, seeOther } from "../frame-page";

export const POST = launchStep(async (form, request) => {
  const { db, catalog } = await classSite();
  const { launch, browser } = await verifyLaunch(db, form, siteOrigin(request.headers));
  // A POST from another site brings no cookies. The GET that follows does.
  if (!launch.deepLink)
    return seeOther(`/api/lti/enter?ticket=${await issueTicket(db, "enter", { launch, browser })}`);
  const { locale } = launch;
  const options = itemOptions(catalog, locale).map(
    ({ value, label }) => `<option value="${escapeHtml(value)}">${escapeHtml(label)}</option>`,
  );
  return framePage(
    locale,
    messages[locale].pick,
    `<form method="post" action="/api/lti/deep-link">
      ${hiddenField("ticket", await issueTicket(db, "pick", { launch }))}
      <label for="item">${classes[locale].assignments.item}</label>
      <select id="item" name="item">${options.join("")}</select>
      <button>${messages[locale].pick}</button>
    </form>`,
  );
});
