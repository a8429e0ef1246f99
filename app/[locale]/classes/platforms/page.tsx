import { headers } from "next/headers";
import { siteOrigin } from "@/lib/site/classes";
import { listPlatforms, type Platform } from "@/lib/classes/lti/platforms";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { Page } from "@/lib/ui/shell/page";
import styles from "../_parts/classes.module.css";
import { Input } from "../_parts/fields.client";
import { ActionDialog, ActionForm } from "../_parts/forms.client";
import { allowed, openSignedIn, type PageProps, titled } from "../_parts/open-page";

export const generateMetadata = titled((_t, locale) => messages[locale].admin.link);

const names = [
  "name",
  "issuer",
  "clientId",
  "deployments",
  "authUrl",
  "tokenUrl",
  "jwksUrl",
] as const;

export default async function PlatformsPage(props: PageProps) {
  const { t, locale, viewer } = await openSignedIn(props, "/platforms");
  const platforms = await allowed(listPlatforms(database(), viewer));
  const { admin } = messages[locale];
  const origin = siteOrigin(await headers());
  const form = { locale, url: "/api/lti/platforms" };
  const fields = (platform?: Platform) =>
    names.map((name) => (
      <Input
        key={name}
        name={name}
        label={admin.fields[name]}
        type={name.endsWith("Url") ? "url" : "text"}
        defaultValue={platform?.[name]}
        readOnly={platform && (name === "issuer" || name === "clientId")}
        required
      />
    ));
  return (
    <Page>
      <h1>{admin.link}</h1>
      <SettingsSection id="tool" title={admin.tool}>
        <p>{admin.toolText}</p>
        <dl>
          {(["launch", "login", "jwks"] as const).map((route) => (
            <div key={route}>
              <dt>{admin[route]}</dt>
              <dd className={styles.url}>{`${origin}/api/lti/${route}`}</dd>
            </div>
          ))}
        </dl>
      </SettingsSection>
      <SettingsSection id="platform" title={admin.platform}>
        <ActionForm {...form} submit={t.save} doneText={t.saved}>
          {fields()}
        </ActionForm>
      </SettingsSection>
      {platforms.length > 0 && (
        <SettingsSection id="registered" title={admin.registered}>
          <ul className={styles.list}>
            {platforms.map((platform) => (
              <li key={platform.id}>
                {platform.name}
                <ActionDialog {...form} label={t.edit} subject={platform.name} submit={t.save}>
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
    </Page>
  );
}
