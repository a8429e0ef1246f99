import { notFound } from "next/navigation";
import { getUser, roles } from "@/lib/admin/users";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { accountText } from "@/lib/ui/account/messages";
import { AdminPage, Facts } from "@/lib/ui/admin/admin-page";
import { Notice } from "@/lib/ui/primitives/notice";
import { Select } from "@/lib/ui/primitives/select";
import { Action } from "../../action.client";
import { type AdminProps, adminVisit, titleOf } from "../../visit.server";
import { ChangeEmail, DeleteUser, ResetLink } from "../users.client";

export const generateMetadata = titleOf("users");

export default async function UserPage(props: AdminProps) {
  const { locale, viewer, words, id } = await adminVisit(props);
  const user = await getUser(database(), viewer, id).catch((error: unknown) => {
    if (error instanceof Problem) notFound();
    throw error;
  });
  const text = words.users;
  const { save, saved, passwordTitle } = accountText(locale).settings;
  const path = `/api/admin/users/${user.id}`;

  return (
    <AdminPage locale={locale} current="users">
      <h2>
        {user.name} · {user.email}
      </h2>
      <Facts
        of={{
          [text.role]: text.roles[user.role],
          [text.state]: user.disabled ? text.disabled : text.active,
          [text.submissions]: user.submissions,
          [text.passes]: user.passes,
        }}
      />
      {user.id === viewer.id ? (
        <Notice tone="info">{text.self}</Notice>
      ) : (
        <>
          <SettingsSection id="password" title={passwordTitle}>
            <p>{text.resetLead}</p>
            <ResetLink locale={locale} path={`${path}/reset`} />
            {environment().SMTP_URL && (
              <Action
                locale={locale}
                path={`${path}/reset`}
                body={{ mail: true }}
                label={text.mailLink}
                done={text.mailed}
              />
            )}
          </SettingsSection>
          <SettingsSection id="email" title={accountText(locale).email}>
            <p>{text.emailLead}</p>
            <ChangeEmail locale={locale} path={path} email={user.email} />
          </SettingsSection>
          <SettingsSection id="role" title={text.role}>
            <Action locale={locale} method="PATCH" path={path} label={save} done={saved}>
              <Select
                name="role"
                label={text.role}
                defaultValue={user.role}
                options={roles.map((value) => ({ value, label: text.roles[value] }))}
              />
            </Action>
          </SettingsSection>
          <SettingsSection id="access" title={text.access}>
            <p>{text.accessLead}</p>
            <Action
              locale={locale}
              method="PATCH"
              path={path}
              body={{ disabled: !user.disabled }}
              label={user.disabled ? text.enable : text.disable}
              done={saved}
            />
          </SettingsSection>
          <SettingsSection id="delete" title={text.delete}>
            <p>{text.deleteLead}</p>
            <DeleteUser locale={locale} path={path} email={user.email} />
          </SettingsSection>
          <SettingsSection id="erase" title={text.eraseSection}>
            <p>{text.eraseLead}</p>
            <DeleteUser locale={locale} path={path} email={user.email} erase />
          </SettingsSection>
        </>
      )}
    </AdminPage>
  );
}
