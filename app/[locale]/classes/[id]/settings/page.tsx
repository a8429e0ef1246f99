import { toSettingsFields } from "@/lib/classes/actions/forms/settings";
import { mayCopy } from "@/lib/classes/actions/copy";
import { formatCode } from "@/lib/classes/basics/codes";
import { getConnections } from "@/lib/classes/lti/connections";
import { countGrades } from "@/lib/classes/lti/typed-grades";
import { type Assignment, listAssignments } from "@/lib/classes/model/assignments";
import { sectionsOf } from "@/lib/classes/reports/filter";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import * as ltiMessages from "@/lib/i18n/messages/lti";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import styles from "../../_parts/classes.module.css";
import { Choice, Input } from "../../_parts/fields.client";
import { ActionDialog, ActionForm } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import { GapsNotice, UnconfirmedNotice } from "../../_parts/gaps";
import { LmsGradesNotice } from "../../_parts/lms-notice";
import {
  hideIfForbidden,
  type ClassPage,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { optionsOf } from "../../_parts/options";
import { Connections } from "./connections";
import { TimeZoneFields } from "./time-zone-fields.client";

export const generateMetadata = createTitleMetadata((t) => t.nav.settings);

export default async function ClassSettingsPage(props: PageProps<"id">) {
  const page = await openClass(props, "/settings");
  const { t, locale, action, editable } = page;
  const { settings } = t;
  const connections = await hideIfForbidden(getConnections(page.scope));
  const assignments = await listAssignments(page.scope);
  const lmsGrades = countGrades(connections.courses.map(({ typed }) => typed));
  const { name, timeZone, admission, code } = page.me.class;

  return (
    <ClassFrame page={page} tab="settings">
      {editable && (
        <>
          <SettingsSection id="general" title={settings.general}>
            <ActionForm
              {...action("update")}
              stored={toSettingsFields(page.me.class)}
              submit={t.save}
              doneText={t.saved}
            >
              <Input
                name="name"
                label={settings.name}
                defaultValue={name}
                maxLength={80}
                required
              />
              <TimeZoneFields locale={locale} label={settings.timeZone} current={timeZone} />
              <Choice
                name="admission"
                label={settings.admission}
                defaultValue={admission}
                options={optionsOf(settings.admissions)}
              />
            </ActionForm>
          </SettingsSection>
          <SettingsSection id="code" title={t.join.code}>
            <p>
              <code translate="no">{formatCode(code)}</code>
            </p>
            <ActionDialog
              {...action("replace-code")}
              label={settings.newCode}
              description={settings.newCodeText}
            />
          </SettingsSection>
        </>
      )}
      {(await mayCopy(page.scope)) && <Copy page={page} assignments={assignments} />}
      <SettingsSection id="lms" title={ltiMessages[locale].title}>
        <Connections page={page} {...connections} />
      </SettingsSection>
      <SettingsSection id="archive" title={settings.archive}>
        <p>{settings.archiveText}</p>
        {editable && <RemainingGaps page={page} />}
        {editable && <LmsGradesNotice page={page} count={lmsGrades} />}
        <ActionForm
          key={String(editable)}
          {...action("archive", { archived: editable })}
          submit={editable ? settings.archive : settings.restore}
          anyway={editable ? settings.archiveAnyway : undefined}
          kind="secondary"
        />
        {!editable && (
          <div className={styles.block}>
            <ActionDialog
              {...action("delete")}
              label={settings.delete}
              description={settings.deleteText}
              kind="danger"
              next={`/${locale}/classes`}
            />
          </div>
        )}
      </SettingsSection>
    </ClassFrame>
  );
}

/** Archiving fills the empty categories, but matches no student, and assigns no missing work. */
async function RemainingGaps({ page }: { page: ClassPage }) {
  const book = await getGradebook(page.scope);
  return (
    <>
      <UnconfirmedNotice page={page} book={book} />
      <GapsNotice page={page} book={{ ...book, categories: [] }} />
    </>
  );
}

function Copy({ page, assignments }: { page: ClassPage; assignments: readonly Assignment[] }) {
  const { locale } = page;
  const firstDue = assignments[0]?.dueAt ?? null;
  const sections = sectionsOf(assignments);
  const { settings } = page.t;
  const { name, timeZone } = page.me.class;
  const date = new Intl.DateTimeFormat(locale, { dateStyle: "full", timeZone });
  return (
    <SettingsSection id="copy" title={settings.copy}>
      <p>{settings.copyText}</p>
      <ActionForm
        {...page.action("copy", { oldSections: sections })}
        submit={settings.copySubmit}
        kind="secondary"
        next={`/${locale}/classes/{id}/assignments`}
      >
        <Input name="name" label={settings.copyName} defaultValue={name} maxLength={80} required />
        {firstDue !== null && (
          <Input
            name="firstDue"
            type="date"
            label={settings.firstDue}
            hint={settings.firstDueHint(date.format(firstDue))}
            required
          />
        )}
        {sections.map((section) => (
          <Input
            key={section}
            name="newSections[]"
            label={settings.newSection(section)}
            defaultValue={section}
            maxLength={200}
            required
          />
        ))}
      </ActionForm>
    </SettingsSection>
  );
}
