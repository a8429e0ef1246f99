"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as admin from "@/lib/i18n/messages/admin";
import { AccountForm } from "@/lib/ui/account/account-form";
import { accountText } from "@/lib/ui/account/messages";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import { openPage } from "@/lib/ui/shell/open-page";
import { send } from "../../_account/api.client";

export function AddUser({ locale }: { locale: Locale }) {
  const text = accountText(locale);
  return (
    <AccountForm
      locale={locale}
      submitLabel={admin[locale].users.add}
      submit={(fields) =>
        send<{ user: { id: string } }>("POST", "/api/admin/users", fields, ({ user }) =>
          openPage(`/${locale}/admin/users/${user.id}`),
        )
      }
    >
      {(errorOf) => (
        <>
          <Field name="name" label={text.name} error={errorOf("name")}>
            <TextInput autoComplete="off" required />
          </Field>
          <Field name="email" label={text.email} error={errorOf("email")}>
            <TextInput type="email" autoComplete="off" required />
          </Field>
        </>
      )}
    </AccountForm>
  );
}

export function ChangeEmail({
  locale,
  path,
  email,
}: {
  locale: Locale;
  path: string;
  email: string;
}) {
  const router = useRouter();
  const text = admin[locale].users;
  return (
    <AccountForm
      locale={locale}
      kind="secondary"
      submitLabel={text.changeEmail}
      doneText={accountText(locale).settings.saved}
      submit={(fields) => send("PATCH", path, fields, () => router.refresh())}
    >
      {(errorOf) => (
        <Field name="email" label={text.newEmail} error={errorOf("email")}>
          <TextInput type="email" autoComplete="off" defaultValue={email} required />
        </Field>
      )}
    </AccountForm>
  );
}

export function ResetLink({ locale, path }: { locale: Locale; path: string }) {
  const text = admin[locale].users;
  const [url, setUrl] = useState("");
  return (
    <AccountForm
      locale={locale}
      kind="secondary"
      submitLabel={text.createLink}
      doneText={text.linkCreated}
      submit={() =>
        send<{ link: string }>("POST", path, {}, ({ link }) => setUrl(location.origin + link))
      }
    >
      {() =>
        url && (
          <Field name="link" label={text.link}>
            <TextInput readOnly value={url} onFocus={(event) => event.currentTarget.select()} />
          </Field>
        )
      }
    </AccountForm>
  );
}

export function DeleteUser({
  locale,
  path,
  email,
  erase = false,
}: {
  locale: Locale;
  path: string;
  email: string;
  /** Also erases the results in the account's classes. */
  erase?: boolean;
}) {
  const text = admin[locale].users;
  const { settings } = accountText(locale);
  return (
    <Dialog
      title={fill(erase ? text.eraseTitle : text.deleteTitle, { email })}
      description={erase ? text.eraseLead : text.deleteLead}
      closeLabel={settings.cancel}
      trigger={<Button kind="danger">{erase ? text.erase : settings.delete}</Button>}
    >
      <AccountForm
        locale={locale}
        kind="danger"
        submitLabel={settings.deleteConfirm}
        submit={() =>
          send("DELETE", path, { erase }, () => location.replace(`/${locale}/admin/users`))
        }
      >
        {() => null}
      </AccountForm>
    </Dialog>
  );
}

export function ErasePerson({ locale }: { locale: Locale }) {
  const text = admin[locale].users;
  return (
    <AccountForm
      locale={locale}
      kind="danger"
      submitLabel={text.erasePersonSubmit}
      doneText={text.erased}
      submit={({ rosterEmail }) => send("POST", "/api/admin/erase", { email: rosterEmail })}
    >
      {() => (
        <Field name="rosterEmail" label={text.personEmail}>
          <TextInput type="email" autoComplete="off" required />
        </Field>
      )}
    </AccountForm>
  );
}
