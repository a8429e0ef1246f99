"use client";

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

export function ResetPassword({ locale }: { locale: Locale }) {
  const text = accountText(locale);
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
        <Field
          name="newPassword"
          label={text.settings.newPassword}
          hint={text.passwordHint}
          error={errorOf("newPassword")}
        >
          <TextInput type="password" autoComplete="new-password" required />
        </Field>
      )}
    </AccountForm>
  );
}
