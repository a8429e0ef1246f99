import { externalProviders, getViewer, linkedProviders, type Viewer } from "@/lib/auth";
import { listClassesWithResults } from "@/lib/classes/members/classes";
import { getLanguages } from "@/lib/content";
import { database } from "@/lib/db";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as errors from "@/lib/i18n/messages/errors";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { EditorChoice } from "@/lib/ui/account/editor-choice";
import styles from "@/lib/ui/account/account.module.css";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { NoSession } from "../_account/no-session.client";
import { SharedComputerChoice } from "../_account/shared-computer-choice.client";
import { AdminClaim, DeleteAccount, Password, Profile } from "./settings.client";
import { ConnectProviders } from "./connect.client";
import { OwnWorkFile } from "./own-work-file";
import { OwnEditor } from "./own-editor";
import { SignOutEverywhere } from "./sign-out-everywhere.client";

interface Props extends LocaleProps {
  searchParams: Promise<{ error?: string | string[]; lab?: string | string[] }>;
}

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].account.settings.title,
}));

export default async function SettingsPage({ params, searchParams }: Props) {
  const locale = await pageLocale(params);
  const viewer = await getViewer();
  const text = messages[locale].account.settings;
  const { error, lab } = await searchParams;
  const words: Readonly<Record<string, string>> = errors[locale];
  return (
    <Page>
      {!viewer && <NoSession />}
      <h1>{text.title}</h1>
      <p className={styles.lead}>
        {viewer ? fill(text.signedInAs, { email: viewer.email }) : text.guest}
      </p>
      {typeof error === "string" && (
        <Notice tone="fail" className={styles.problem}>
          {words[error] ?? words.internal}
        </Notice>
      )}
      {viewer?.role === "admin" && (
        <SettingsSection id="admin" title={text.admin}>
          <a href={`/${locale}/admin`} className={buttonClass()}>
            {text.openAdmin}
          </a>
        </SettingsSection>
      )}
      {viewer && (
        <SettingsSection id="profile" title={text.profile}>
          <Profile locale={locale} viewer={viewer} languages={await getLanguages()} />
        </SettingsSection>
      )}
      <SettingsSection id="editor" title={text.editor}>
        <EditorChoice locale={locale} />
      </SettingsSection>
      <OwnEditor locale={locale} isSignedIn={Boolean(viewer)} from={lab} />
      {viewer && <AccountSections locale={locale} viewer={viewer} />}
    </Page>
  );
}

async function AccountSections({ locale, viewer }: { locale: Locale; viewer: Viewer }) {
  const text = messages[locale].account.settings;
  const linked = await linkedProviders(database(), viewer);
  const providers = externalProviders();
  const open = providers.filter(({ id }) => !linked.includes(id));
  const names = await listClassesWithResults(database(), viewer);
  const classes = new Intl.ListFormat(locale).format(names);
  const kept = classes && fill(text.deleteKeeps, { classes });

  return (
    <>
      <SettingsSection id="computer" title={text.computer}>
        <SharedComputerChoice locale={locale} />
      </SettingsSection>
      <SettingsSection id="devices" title={text.devices}>
        <p>{text.devicesLead}</p>
        <SignOutEverywhere locale={locale} />
      </SettingsSection>
      <SettingsSection id="password" title={text.passwordTitle}>
        <Password locale={locale} viewer={viewer} />
      </SettingsSection>
      {providers.length > 0 && (
        <SettingsSection id="providers" title={text.providers}>
          {providers
            .filter(({ id }) => linked.includes(id))
            .map(({ id, name }) => (
              <p key={id}>
                <StatusMark status="passed">{fill(text.connected, { provider: name })}</StatusMark>
              </p>
            ))}
          {open.length > 0 && (
            <ConnectProviders
              locale={locale}
              providers={open.map(({ id, name }) => ({
                id,
                label: fill(text.connect, { provider: name }),
              }))}
            />
          )}
        </SettingsSection>
      )}
      {viewer.role !== "admin" && (
        <SettingsSection id="admin" title={text.admin}>
          <p>{text.adminLead}</p>
          <AdminClaim locale={locale} />
        </SettingsSection>
      )}
      <SettingsSection id="data" title={text.data}>
        <OwnWorkFile locale={locale} />
        <p>{text.deleteLead}</p>
        {kept && <p>{kept}</p>}
        <DeleteAccount locale={locale} viewer={viewer} kept={kept} />
      </SettingsSection>
    </>
  );
}
