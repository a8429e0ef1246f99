import { redirect } from "next/navigation";
import { roleIn } from "@/lib/classes/model/access";
import { findInvitation, findSettledSection, listSectionChoices } from "@/lib/classes/members/join";
import { database } from "@/lib/db";
import * as progress from "@/lib/i18n/messages/progress";
import { Problem } from "@/lib/i18n/problem";
import account from "@/lib/ui/account/account.module.css";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { Page } from "@/lib/ui/shell/page";
import { Choice, Input } from "../_parts/fields.client";
import { ActionForm } from "../_parts/forms.client";
import {
  openPage,
  orProblem,
  type PageProps,
  createTitleMetadata,
  withQuery,
} from "../_parts/open-page";
import { CodeForm } from "./code-form";

export const generateMetadata = createTitleMetadata((t) => t.join.title);

export default async function JoinPage(props: PageProps) {
  const { t, locale, viewer, query, has } = await openPage(props);
  const { code = "" } = query;

  if (!viewer) {
    const next = withQuery(`/${locale}/classes/join`, { code });
    const { signUp, signIn } = progress[locale].guest;
    return (
      <Page className={account.entry}>
        <h1>{t.join.title}</h1>
        <p className={account.lead}>{t.join.guest}</p>
        <div className={account.actions}>
          <LinkButton kind="primary" href={withQuery(`/${locale}/sign-up`, { next })}>
            {signUp}
          </LinkButton>
          <LinkButton href={withQuery(`/${locale}/sign-in`, { next })}>{signIn}</LinkButton>
        </div>
      </Page>
    );
  }

  const invitation = code ? await orProblem(findInvitation(database(), viewer, code)) : undefined;
  if (!invitation || invitation instanceof Problem) {
    return (
      <Page className={account.entry}>
        <h1>{t.join.title}</h1>
        {invitation && (
          <Notice tone="fail" role="alert" className={account.problem}>
            {invitation.text[locale]}
          </Notice>
        )}
        <CodeForm locale={locale} code={code} />
      </Page>
    );
  }

  const next = `/${locale}/classes/${invitation.class.id}`;
  if (invitation.joined) redirect(next);
  const { entry, ownEntry } = invitation;
  const role = entry ? roleIn(entry) : "student";
  const mustWait = !entry && invitation.class.admission === "roster";
  const isWaiting = mustWait && ownEntry?.isWaiting;
  const asksSection = !entry && findSettledSection(ownEntry) === "";
  const sections = asksSection ? await listSectionChoices(database(), invitation.class.id) : [];

  return (
    <Page className={account.entry}>
      <h1>{t.join.named(invitation.class.name)}</h1>
      <div role="status">
        {mustWait && (
          <Notice tone={isWaiting ? "ok" : "info"} className={account.problem}>
            {isWaiting ? t.join.waiting : t.join.rosterOnly}
          </Notice>
        )}
      </div>
      {entry && (
        <p>{(invitation.isPersonal ? t.join.as : t.join.known)(entry.name, t.role[role])}</p>
      )}
      {role === "student" && <p className={account.lead}>{t.join.privacy(has)}</p>}
      <ActionForm
        locale={locale}
        url="/api/classes/join"
        values={{ code }}
        submit={isWaiting ? t.save : t.join.submit}
        doneText={isWaiting ? t.join.awaited : undefined}
        next={mustWait ? undefined : next}
      >
        {!entry && (
          <>
            <Input
              name="name"
              label={t.person.name}
              hint={t.join.nameHint}
              defaultValue={ownEntry?.name ?? viewer.name}
              maxLength={80}
              required
            />
            <Input
              name="studentNumber"
              label={t.person.studentNumber}
              hint={t.join.numberHint}
              defaultValue={ownEntry?.studentNumber}
              maxLength={80}
            />
            {sections.some(Boolean) && (
              <Choice
                name="section"
                label={t.person.section}
                defaultValue={ownEntry?.section}
                required={!sections.includes("")}
                options={[
                  { value: "", label: sections.includes("") ? t.join.noSection : t.join.choose },
                  ...sections.filter(Boolean).map((value) => ({ value, label: value })),
                ]}
              />
            )}
          </>
        )}
      </ActionForm>
    </Page>
  );
}
