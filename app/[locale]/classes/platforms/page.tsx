import { headers } from "next/headers";
import { classSite, siteOrigin } from "@/lib/site/classes";
import { listPlatforms, type Platform, toPlatformFields } from "@/lib/classes/lti/platforms";
import { toolKey } from "@/lib/classes/lti/keys";
import { canvasConfiguration, toolUrls } from "@/lib/classes/lti/tool";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import account from "@/lib/ui/account/account.module.css";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { Page } from "@/lib/ui/shell/page";
import styles from "../_parts/classes.module.css";
import { Input } from "../_parts/fields.client";
import { ActionDialog, ActionForm } from "../_parts/forms.client";
import {
  hideIfForbidden,
  openSignedIn,
  type PageProps,
  createTitleMetadata,
} from "../_parts/open-page";
import { CopyField, RegistrationLink } from "./registration-link.client";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].admin.link);

const names = [
  "name",
  "issuer",
  "clientId",
  "deployments",
  "authUrl",
  "tokenUrl",
  "jwksUrl",
  "audience",
] as const;

export default async function PlatformsPage(props: PageProps) {
  const { t, locale, viewer } = await openSignedIn(props, "/platforms");
  const platforms = await hideIfForbidden(listPlatforms(database(), viewer));
  const { admin } = messages[locale];

  const origin = siteOrigin(await headers());
  const { publicPem } = await toolKey(await classSite());
  const hints: Partial<Record<string, string>> = admin.hints;

  const form = { locale, url: "/api/lti/platforms" };
  const fields = (platform?: Platform) =>
    names.map((name) => (
      <Input
        key={name}
        name={name}
        label={admin.fields[name]}
        type={name.endsWith("Url") ? "url" : "text"}
        defaultValue={platform?.[name] ?? ""}
        hint={hints[name]}
        readOnly={platform && (name === "issuer" || name === "clientId")}
        required={name !== "audience"}
      />
    ));

  return (
    <Page>
      <h1>{admin.link}</h1>
      {platforms.length > 0 && (
        <SettingsSection id="registered" title={admin.registered}>
          <ul className={styles.list}>
            {platforms.map((platform) => (
              <li key={platform.id}>
                {platform.name}
                <ActionDialog
                  {...form}
                  stored={toPlatformFields(platform)}
                  label={t.edit}
                  subject={platform.name}
                  submit={t.save}
                >
                  {fields(platform)}
                </ActionDialog>
                <ActionDialog
                  {...form}
                  method="DELETE"
                  values={{ id: platform.id }}
                  label={t.remove}
                  subject={platform.name}
                  description={admin.removeText}
                  kind="danger"
                />
              </li>
            ))}
          </ul>
        </SettingsSection>
      )}
      <SettingsSection id="automatic" title={admin.automatic}>
        <p>{admin.automaticText}</p>
        <RegistrationLink
          locale={locale}
          submit={admin.createLink}
          label={admin.registrationLink}
          hint={admin.registrationHint}
        />
      </SettingsSection>
      <SettingsSection id="tool" title={admin.tool}>
        <p>{admin.toolText}</p>
        <p>{admin.privacy}</p>
        <div className={account.form}>
          {(["launch", "login", "jwks"] as const).map((route) => (
            <CopyField key={route} label={admin[route]} value={toolUrls(origin)[route]} />
          ))}
          <CopyField label={admin.pem} hint={admin.pemHint} value={publicPem} rows={4} />
          <CopyField
            label={admin.canvas}
            hint={admin.canvasHint}
            value={JSON.stringify(canvasConfiguration(origin), null, 2)}
            rows={4}
          />
        </div>
      </SettingsSection>
      <SettingsSection id="platform" title={admin.platform}>
        <ActionForm {...form} submit={t.save} doneText={t.saved}>
          {fields()}
        </ActionForm>
      </SettingsSection>
    </Page>
  );
}
