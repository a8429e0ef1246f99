"use client";

import { useEffect, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { AccountForm } from "@/lib/ui/account/account-form";
import { accountText } from "@/lib/ui/account/messages";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import { send } from "./api.client";

const route = "/api/account/reset";

export function RequestReset({ locale }: { locale: Locale }) {
  const text = accountText(locale);
  return (
    <AccountForm
      locale={locale}
      submitLabel={text.reset.send}
      doneText={text.reset.sent}
      submit={({ email }) => send("POST", route, { email })}
    >
      {(errorOf) => (
        <Field name="email" label={text.email} error={errorOf("email")}>
          <TextInput type="email" autoComplete="username" required />
        </Field>
      )}
    </AccountForm>
  );
}

/** The e-mail address of the link's account. It is empty while it loads, and null if it is unknown. */
function useLinkOwner(): string | null {
  const [email, setEmail] = useState<string | null>("");

  useEffect(() => {
    const load = async () => {
      const body = { token: location.hash.slice(1) };
      const show = (owner: { email: string }) => setEmail(owner.email);
      const { ok } = await send("POST", `${route}/owner`, body, show);
      if (!ok) setEmail(null);
    };
    // Opening another link in this tab changes only the fragment.
    const reload = () => void load();
    reload();
    addEventListener("hashchange", reload);
    return () => removeEventListener("hashchange", reload);
  }, []);

  return email;
}

export function ResetPassword({ locale }: { locale: Locale }) {
  const text = accountText(locale);
  const email = useLinkOwner();
  return (
    <AccountForm
      locale={locale}
      submitLabel={text.reset.submit}
      submit={({ newPassword: password }) =>
        send("PATCH", route, { token: location.hash.slice(1), password }, () =>
          location.replace(`/${locale}/progress`),
        )
      }
    >
      {(errorOf) => (
        <>
          {email !== null && (
            <Field name="email" label={text.email}>
              <TextInput type="email" autoComplete="username" value={email} readOnly />
            </Field>
          )}
          <Field
            name="newPassword"
            label={text.settings.newPassword}
            hint={text.passwordHint}
            error={errorOf("newPassword")}
          >
            <TextInput type="password" autoComplete="new-password" required />
          </Field>
        </>
      )}
    </AccountForm>
  );
}
