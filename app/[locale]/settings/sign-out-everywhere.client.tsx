"use client";

import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { AccountForm } from "@/lib/ui/account/account-form";
import { accountText } from "@/lib/ui/account/messages";
import type { FormResult } from "@/lib/ui/account/use-form";
import { send } from "../_account/api.client";
import { prepareSignOut, signOut } from "../_account/end-session.client";

export function SignOutEverywhere({ locale }: { readonly locale: Locale }): ReactNode {
  async function submit(): Promise<FormResult> {
    if (!(await prepareSignOut(locale))) return { ok: true };

    const outcome = await send("DELETE", "/api/account/sessions", {});
    if (outcome.ok) await signOut();
    return outcome;
  }

  return (
    <AccountForm
      locale={locale}
      kind="secondary"
      submitLabel={accountText(locale).settings.signOutEverywhere}
      submit={submit}
    >
      {() => null}
    </AccountForm>
  );
}
