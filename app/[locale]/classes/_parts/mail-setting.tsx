import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-help";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { ActionForm } from "./forms.client";

export function MailSetting({ locale, isOn }: { locale: Locale; isOn: boolean }): ReactNode {
  const words = messages[locale].mail;
  return (
    <SettingsSection id="mail" title={words.title}>
      <p role="status">{isOn ? words.isOn : words.isOff}</p>
      <ActionForm
        locale={locale}
        url="/api/classes/mail"
        values={{ isOn: !isOn }}
        kind="secondary"
        submit={isOn ? words.off : words.on}
      />
    </SettingsSection>
  );
}
