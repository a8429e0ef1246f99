import { listMemberships } from "@/lib/classes/members/classes";
import { pendingLaunch } from "@/lib/classes/lti/courses";
import { database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/lti";
import { Problem } from "@/lib/i18n/problem";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { EmptyState } from "@/lib/ui/primitives/empty-state";
import { Page } from "@/lib/ui/shell/page";
import { Choice, Input, TimeZoneChoice } from "../_parts/fields.client";
import { ActionForm } from "../_parts/forms.client";
import { openSignedIn, orProblem, type PageProps, createTitleMetadata } from "../_parts/open-page";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].title);

export default async function ConnectPage(props: PageProps) {
  const { t, locale, viewer, query } = await openSignedIn(props);
  const lti = messages[locale];
  const { ticket = "" } = query;

  const launch = await orProblem(pendingLaunch(database(), viewer, ticket));
  if (launch instanceof Problem) {
    return (
      <Page>
        <EmptyState heading="h1" title={lti.title}>
          {launch.text[locale]}
        </EmptyState>
      </Page>
    );
  }

  const options = (await listMemberships(database(), viewer))
    .filter((membership) => membership.role === "instructor" && !membership.class.archivedAt)
    .map((membership) => ({ value: membership.classId, label: membership.class.name }));
  const form = {
    locale,
    url: "/api/lti/connect",
    values: { ticket },
    next: `/${locale}/classes/{id}/settings`,
  };

  return (
    <Page>
      <h1>{lti.connect(launch.course.title)}</h1>
      <p>{lti.connectText}</p>
      {options.length > 0 && (
        <SettingsSection id="existing" title={lti.existing}>
          <ActionForm {...form} submit={lti.connectSubmit}>
            <Choice name="classId" label={lti.class} options={options} />
          </ActionForm>
        </SettingsSection>
      )}
      <SettingsSection id="create" title={t.list.create}>
        <ActionForm
          {...form}
          submit={t.list.create}
          kind={options.length > 0 ? "secondary" : "primary"}
        >
          <Input
            name="name"
            label={t.settings.name}
            defaultValue={launch.course.title}
            maxLength={80}
            required
          />
          <TimeZoneChoice label={t.settings.timeZone} />
        </ActionForm>
      </SettingsSection>
    </Page>
  );
}
