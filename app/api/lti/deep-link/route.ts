import { classSite, siteOrigin } from "@/lib/site/classes";
import { deepLinkResponse } from "@/lib/classes/lti/deep-link";
import * as messages from "@/lib/i18n/messages/lti";
import { escapeHtml, framePage, hiddenField, launchStep } from "../frame-page";

export const POST = launchStep(async (form, request) => {
  const { returnUrl, jwt, locale } = await deepLinkResponse(
    await classSite(),
    form.get("ticket") ?? "",
    form.getAll("item"),
    siteOrigin(request.headers),
  );
  const { back } = messages[locale];
  return framePage(
    locale,
    back,
    `<form method="post" action="${escapeHtml(returnUrl)}">${hiddenField("JWT", jwt)}<button>${back}</button></form>`,
    { script: "document.forms[0].submit()" },
  );
});
