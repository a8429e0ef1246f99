import { locale as localeInPath } from "next/root-params";
import { localeAmong, locales } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { PlainMessage } from "@/lib/ui/message/plain-message";
import { LinkButton } from "@/lib/ui/primitives/link-button";

export default async function NotFound() {
  const locale = localeAmong(locales, await localeInPath());
  const words = messages[locale].site.notFound;
  return (
    <PlainMessage
      title={words.title}
      actions={
        <LinkButton kind="primary" href={`/${locale}/course`}>
          {words.action}
        </LinkButton>
      }
    >
      <p>{words.explanation}</p>
    </PlainMessage>
  );
}
