import { headers } from "next/headers";
import { toMemberFields } from "@/lib/classes/actions/forms/member";
import { siteOrigin } from "@/lib/site/classes";
import { listMembers } from "@/lib/classes/actions/members";
import { formatCode } from "@/lib/classes/basics/codes";
import { listChanges } from "@/lib/classes/history/list";
import type { Role } from "@/lib/classes/model/access";
import { matchesSearch } from "@/lib/classes/reports/filter";
import * as grades from "@/lib/i18n/messages/class-grades";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Input } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import { DeletionsNotice } from "../../_parts/history";
import {
  hideIfForbidden,
  type ClassPage,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { paginate } from "../../_parts/pager";
import { PersonSearch } from "../../_parts/person-search";
import { CopyLink } from "./copy-link.client";
import { isLocalLink } from "./local-link";
import { RosterImport } from "./roster-import.client";

export const generateMetadata = createTitleMetadata((t) => t.nav.people);

type Member = Awaited<ReturnType<typeof listMembers>>[number];

export default async function PeoplePage(props: PageProps<"id">) {
  const page = await openClass(props, "/people");
  const { t, locale, query, scope } = page;
  const members = await hideIfForbidden(listMembers(scope));
  const students = members.filter(({ role }) => role === "student");
  const assistants = members.filter(({ role }) => role === "assistant");
  const { rows, pager } = paginate(
    page,
    `${page.base}/people`,
    students.filter((each) => matchesSearch(each, query["q"])),
  );
  // Without a language, so that each student gets their own.
  const joinUrl = `${siteOrigin(await headers())}/classes/join?code=`;
  const { code, admission } = page.me.class;

  return (
    <ClassFrame page={page} tab="people">
      <DeletionsNotice
        page={page}
        changes={await listChanges(scope, { kind: "account-deleted" })}
      />
      {page.editable && (
        <div className={styles.cards}>
          <section className={styles.card}>
            <h2>{t.people.invite}</h2>
            <p className={styles.note}>
              {admission === "closed" ? t.people.closed : t.people.inviteText}
            </p>
            <p className={styles.code} translate="no">
              {formatCode(code)}
            </p>
            <p className={styles.url}>{joinUrl + code}</p>
            {isLocalLink(joinUrl) && (
              <Notice tone="warn" className={styles.block}>
                {t.people.localLink}
              </Notice>
            )}
            <CopyLink
              url={joinUrl + code}
              label={t.people.copy}
              copied={t.people.copied}
              kind="primary"
            />
          </section>
          <RosterImport locale={locale} classId={scope.classId} />
        </div>
      )}
      <Heading page={page} of="student" title={`${t.people.students} · ${students.length}`} />
      {rows.length < students.length && <PersonSearch page={page} />}
      {rows.length > 0 && <Members page={page} of="student" members={rows} joinUrl={joinUrl} />}
      {pager}
      <Heading page={page} of="assistant" title={t.people.assistants} />
      <p className={styles.note}>{t.people.assistantsText}</p>
      {assistants.length > 0 && (
        <Members page={page} of="assistant" members={assistants} joinUrl={joinUrl} />
      )}
      <Heading page={page} of="instructor" title={t.people.instructors} />
      <Members
        page={page}
        of="instructor"
        members={members.filter(({ role }) => role === "instructor")}
        joinUrl={joinUrl}
      />
    </ClassFrame>
  );
}

function Heading({ page, of: groupRole, title }: { page: ClassPage; of: Role; title: string }) {
  const { t } = page;
  return (
    <div className={styles.bar}>
      <h2>{title}</h2>
      {page.editable && (
        <ActionDialog
          {...page.action("invite", { role: groupRole })}
          label={t.people.add[groupRole]}
          description={t.people.addText}
          look={{ size: "small" }}
        >
          <PersonFields page={page} of={groupRole} />
        </ActionDialog>
      )}
    </div>
  );
}

function Members({
  page,
  of: groupRole,
  members,
  joinUrl,
}: {
  page: ClassPage;
  of: Role;
  members: Member[];
  joinUrl: string;
}) {
  const { t, editable } = page;
  const { left } = grades[page.locale];
  const students = groupRole === "student";

  return (
    <DataTable
      label={t.people[`${groupRole}s`]}
      className={classNames(styles.stacked, styles.wrapped)}
      head={[
        t.person.name,
        t.person.email,
        students && t.person.studentNumber,
        students && t.person.section,
        t.work.status,
        editable && t.actions,
      ]}
    >
      {members.map((member) => (
        <tr key={member.id}>
          <th scope="row">
            {students ? (
              <Link href={`${page.base}/students/${member.id}`}>{page.nameOf(member)}</Link>
            ) : (
              page.nameOf(member)
            )}
          </th>
          <td data-empty={!member.email && !member.user}>
            {member.email}
            {member.user && member.user.email !== member.email && (
              <small>{t.people.account(member.user.email)}</small>
            )}
          </td>
          {students && (
            <td data-label={t.person.studentNumber} data-empty={!member.studentNumber}>
              {member.studentNumber}
            </td>
          )}
          {students && (
            <td data-label={t.person.section} data-empty={!member.section}>
              {member.section}
            </td>
          )}
          <td>
            {member.leftAt ? (
              <StatusMark status="warning">
                {left.mark} · {page.time(member.leftAt)}
              </StatusMark>
            ) : (
              <StatusMark status={member.user ? "passed" : "planned"}>
                {member.user ? t.people.joined : t.table.filters.invited}
              </StatusMark>
            )}
          </td>
          {editable && (
            <td className={styles.tight}>
              {member.leftAt && (
                <ActionDialog
                  {...page.action("reinstate", { memberId: member.id })}
                  label={left.reinstate}
                  subject={page.nameOf(member)}
                  description={left.reinstateText}
                />
              )}
              {member.inviteCode && (
                <CopyLink
                  url={joinUrl + member.inviteCode}
                  label={t.people.copyPersonal}
                  copied={t.people.copied}
                  kind="quiet"
                  size="small"
                />
              )}
              <ActionDialog
                {...page.action("update-member", { memberId: member.id })}
                stored={toMemberFields(member)}
                label={t.edit}
                subject={page.nameOf(member)}
                description={member.role === "student" ? t.people.editText : undefined}
                submit={t.save}
              >
                <PersonFields page={page} of={groupRole} member={member} />
              </ActionDialog>
              <ActionDialog
                {...page.action("remove-member", { memberId: member.id })}
                label={t.remove}
                subject={page.nameOf(member)}
                description={t.people.removeText}
                kind="danger"
                next={member.id === page.me.id ? `/${page.locale}/classes` : undefined}
              />
            </td>
          )}
        </tr>
      ))}
    </DataTable>
  );
}

function PersonFields({
  page: { t },
  of: groupRole,
  member,
}: {
  page: ClassPage;
  of: Role;
  member?: Member;
}) {
  return (
    <>
      <Input
        name="name"
        label={t.person.name}
        defaultValue={member?.name}
        maxLength={80}
        required
      />
      <Input
        name="email"
        type="email"
        label={t.person.email}
        note={t.optional}
        defaultValue={member?.email}
      />
      {groupRole === "student" &&
        (["studentNumber", "section"] as const).map((name) => (
          <Input
            key={name}
            name={name}
            label={t.person[name]}
            note={t.optional}
            defaultValue={member?.[name]}
            maxLength={80}
          />
        ))}
    </>
  );
}
