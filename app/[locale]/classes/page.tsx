import { roleIn } from "@/lib/classes/model/access";
import { listAwaitedClasses, listMemberships, listOrphans } from "@/lib/classes/members/classes";
import { wantsMail } from "@/lib/classes/members/mail-choice";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as lti from "@/lib/i18n/messages/lti";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import styles from "./_parts/classes.module.css";
import { Input, TimeZoneChoice } from "./_parts/fields.client";
import { ActionDialog, ActionForm } from "./_parts/forms.client";
import { MailSetting } from "./_parts/mail-setting";
import { openSignedIn, type PageProps, createTitleMetadata } from "./_parts/open-page";
import { CodeForm } from "./join/code-form";

export const generateMetadata = createTitleMetadata((t) => t.title);

export default async function ClassesPage(props: PageProps) {
  const { t, locale, viewer } = await openSignedIn(props);
  const memberships = await listMemberships(database(), viewer);
  const awaited = await listAwaitedClasses(database(), viewer);
  const orphans = viewer.role === "admin" ? await listOrphans(database(), viewer) : [];
  const base = `/${locale}/classes`;

  return (
    <Page>
      <h1>{t.title}</h1>
      <SettingsSection id="yours" title={t.list.yours}>
        {memberships.length + awaited.length === 0 && <p>{t.list.none}</p>}
        <ul className={styles.list}>
          {memberships.map((membership) => (
            <li key={membership.id}>
              <Link href={`${base}/${membership.classId}`}>{membership.class.name}</Link>
              <small>
                {t.role[roleIn(membership)]}
                {membership.class.archivedAt && ` · ${t.archived}`}
              </small>
              {membership.role === "assistant" && (
                <ActionDialog
                  locale={locale}
                  url={`/api/classes/${membership.classId}/leave`}
                  label={t.student.leave}
                  subject={membership.class.name}
                  description={grades[locale].left.staffText}
                  kind="danger"
                />
              )}
            </li>
          ))}
          {awaited.map(({ id, name }) => (
            <li key={id}>
              {name}
              <small>{t.join.awaited}</small>
            </li>
          ))}
        </ul>
      </SettingsSection>
      {environment().SMTP_URL && memberships.length > 0 && (
        <MailSetting locale={locale} isOn={await wantsMail(database(), viewer)} />
      )}
      {viewer.role !== "student" && (
        <SettingsSection id="create" title={t.list.create}>
          <ActionForm
            locale={locale}
            url="/api/classes"
            submit={t.list.create}
            next={`${base}/{id}/people`}
          >
            <Input name="name" label={t.settings.name} maxLength={80} required />
            <TimeZoneChoice label={t.settings.timeZone} />
          </ActionForm>
        </SettingsSection>
      )}
      <SettingsSection id="join" title={t.join.title}>
        <CodeForm locale={locale} />
      </SettingsSection>
      {viewer.role === "student" && <p className={styles.note}>{t.list.askAdmin}</p>}
      {orphans.length > 0 && (
        <SettingsSection id="orphans" title={t.list.orphans}>
          <ul className={styles.list}>
            {orphans.map(({ id, name }) => (
              <li key={id}>
                {name}
                <ActionDialog
                  locale={locale}
                  url={`/api/classes/${id}/adopt`}
                  label={t.list.adopt}
                  subject={name}
                />
              </li>
            ))}
          </ul>
        </SettingsSection>
      )}
      {viewer.role === "admin" && (
        <SettingsSection id="lms" title={lti[locale].title}>
          <Link href={`${base}/platforms`}>{lti[locale].admin.link}</Link>
        </SettingsSection>
      )}
    </Page>
  );
}
