import { findUsers } from "@/lib/admin/users";
import { database } from "@/lib/db";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { accountText } from "@/lib/ui/account/messages";
import { AdminPage, List, Pager } from "@/lib/ui/admin/admin-page";
import styles from "@/lib/ui/admin/admin.module.css";
import { Button } from "@/lib/ui/primitives/button";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import { Link } from "@/lib/ui/primitives/link";
import { Time } from "@/lib/ui/primitives/time";
import { type AdminProps, adminVisit, titleOf } from "../visit.server";
import { AddUser, ErasePerson } from "./users.client";

export const generateMetadata = titleOf("users");

export default async function UsersPage(props: AdminProps) {
  const { locale, language, viewer, words, q, page } = await adminVisit(props);
  const text = words.users;
  const account = accountText(locale);
  const listPath = `/${locale}/admin/users`;
  const { items, more } = await findUsers(database(), viewer, q, page);
  return (
    <AdminPage locale={locale} current="users">
      <form key={q} role="search" className={styles.bar}>
        <Field name="q" label={text.searchLabel} className={styles.search}>
          <TextInput type="search" defaultValue={q} />
        </Field>
        <Button type="submit">{text.search}</Button>
      </form>
      <List
        label={words.pages.users}
        items={items}
        empty={text.none}
        columns={{
          [account.email]: ({ id, email }) => <Link href={`${listPath}/${id}`}>{email}</Link>,
          [account.name]: ({ name }) => name,
          [text.role]: ({ role }) => text.roles[role],
          [text.state]: ({ disabled }) =>
            disabled ? <strong>{text.disabled}</strong> : text.active,
          [text.created]: ({ createdAt }) => <Time at={createdAt} language={language} />,
        }}
      />
      <Pager
        locale={locale}
        page={page}
        more={more}
        href={(to) => `${listPath}?q=${encodeURIComponent(q)}&page=${to}`}
      />
      <SettingsSection id="add" title={text.add}>
        <p>{text.addLead}</p>
        <AddUser locale={locale} />
      </SettingsSection>
      <SettingsSection id="erase" title={text.erasePerson}>
        <p>{text.erasePersonLead}</p>
        <ErasePerson locale={locale} />
      </SettingsSection>
    </AdminPage>
  );
}
