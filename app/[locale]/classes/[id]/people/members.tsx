/** The People page's lists of members, with the buttons that add, edit and remove one. */
import type { ReactNode } from "react";
import { toMemberFields } from "@/lib/classes/actions/forms/member";
import type { listMembers } from "@/lib/classes/actions/members";
import { nameKey } from "@/lib/classes/basics/person";
import { isMatched, type Role } from "@/lib/classes/model/access";
import { statusOf } from "@/lib/classes/model/entry-status";
import * as grades from "@/lib/i18n/messages/class-grades";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Input } from "../../_parts/fields.client";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import { describeStanding } from "../../_parts/student-note";
import { UndoMatch } from "../../_parts/undo-match";
import { CopyLink } from "./copy-link.client";

type Member = Awaited<ReturnType<typeof listMembers>>[number];

const hasOtherDetails = (account: NonNullable<Member["user"]>, { name, email }: Member): boolean =>
  account.email !== email || nameKey(account.name) !== nameKey(name);

export function Heading({
  page,
  of: groupRole,
  title,
  children,
}: {
  page: ClassPage;
  of: Role;
  title: string;
  children?: ReactNode;
}): ReactNode {
  const { t } = page;
  return (
    <div className={styles.bar}>
      <h2>{title}</h2>
      {children}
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

export function Members({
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
            {member.user && hasOtherDetails(member.user, member) && (
              <small>{t.people.account(member.user)}</small>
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
            <Status page={page} member={member} />
          </td>
          {editable && (
            <td className={styles.tight}>
              {statusOf(member) === "left" && (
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
              {students && isMatched(member) && <UndoMatch page={page} member={member} />}
              <ActionDialog
                {...page.action("remove-member", { memberId: member.id })}
                label={t.remove}
                subject={page.nameOf(member)}
                description={
                  statusOf(member) === "account-deleted" ? t.people.removeKept : t.people.removeText
                }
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

function Status({ page, member }: { page: ClassPage; member: Member }): ReactNode {
  const status = statusOf(member);
  const [text] = describeStanding(page, member);
  if (status === "joined") return <StatusMark status="passed">{page.t.people.joined}</StatusMark>;
  if (status === "invited") return <StatusMark status="planned">{text}</StatusMark>;
  if (status === "unconfirmed") return <StatusMark status="queued">{text}</StatusMark>;

  const since = status === "left" ? member.leftAt : member.accountDeletedAt;
  return (
    <StatusMark status="warning">
      {text} · {page.time(since!)}
    </StatusMark>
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
