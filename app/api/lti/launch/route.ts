import { classSite, siteOrigin } from "@/lib/site/classes";
import { offersFor } from "@/lib/classes/lti/deep-link";
import { verifyLaunch } from "@/lib/classes/lti/launch";
import { issueTicket } from "@/lib/classes/lti/tickets";
import { findItem } from "@/lib/classes/model/catalog";
import { pathOfItem } from "@/lib/classes/model/item";
import { getCourse } from "@/lib/content";
import { courseLocale } from "@/lib/content/languages";
import * as messages from "@/lib/i18n/messages/lti";
import { framePage, launchStep, newTabButton, seeOther } from "../frame-page";
import { pickerPage } from "../picker";

export const POST = launchStep(async (form, request) => {
  const site = await classSite();
  const { launch: sent, browser } = await verifyLaunch(site.db, form, siteOrigin(request.headers));
  const locale = await courseLocale(sent.locale);
  const launch = { ...sent, locale };
  if (launch.deepLink) {
    return pickerPage({
      locale,
      ticket: await issueTicket(site.db, "pick", { launch }),
      multiple: launch.deepLink.accept_multiple,
      offers: await offersFor(site, launch),
      modules: (await getCourse(locale)).modules,
    });
  }
  if (launch.visitor) {
    const t = messages[locale];
    const item = findItem(site.catalog, launch.item ?? "");
    const page = `/${locale}${item ? pathOfItem(item.id) : ""}`;
    return framePage(locale, t.preview, `<p>${t.previewText}</p>${newTabButton(page, t.open)}`);
  }
  // A POST from another site brings no cookies. The GET that follows does.
  const ticket = await issueTicket(site.db, "enter", { launch, browser });
  return seeOther(`/api/lti/enter?ticket=${ticket}`);
});
