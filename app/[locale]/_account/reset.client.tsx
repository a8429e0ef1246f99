"use client";

import { type ReactNode, useEffect, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as errors from "@/lib/i18n/messages/errors";
import { AccountForm } from "@/lib/ui/account/account-form";
import { accountText } from "@/lib/ui/account/messages";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import { Notice } from "@/lib/ui/primitives/notice";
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

interface LinkState {
  /** The e-mail address of the link's account. It is empty while it loads, and absent if it is unknown. */
  readonly email?: string;
  readonly isInvalid?: boolean;
}

function useResetLink(): LinkState {
  const [link, setLink] = useState<LinkState>({ email: "" });

  useEffect(() => {
    const load = async () => {
      const body = { token: location.hash.slice(1) };
      const result = await send<LinkState>("POST", `${route}/owner`, body, setLink);
      if (!result.ok) setLink({ isInvalid: result.problem === "reset-link-invalid" });
    };
    // Opening another link in this tab changes only the fragment.
    const reload = () => void load();
    reload();
    addEventListener("hashchange", reload);
    return () => removeEventListener("hashchange", reload);
  }, []);

  return link;
}

/** @param children what comes before the form, if the link works */
export function ResetPassword({ locale, children }: { locale: Locale; children: ReactNode }) {
  const text = accountText(locale);
  const { email, isInvalid } = useResetLink();
  if (isInvalid) {
    return (
      <Notice tone="fail" role="alert">
        {errors[locale]["reset-link-invalid"]}
      </Notice>
    );
  }

  return (
    <>
      {children}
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
            {email !== undefined && (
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
    </>
  );
}
