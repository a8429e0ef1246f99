"use client";

import { useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { noteGuestAnswer } from "@/lib/progress/client/page-owner";
import { SignUpForm } from "@/lib/ui/account/sign-up-form";
import type { FormResult } from "@/lib/ui/account/use-form";
import { send } from "../_account/api.client";
import { confirmSession } from "../_account/sign-in.client";
import { useWayBack } from "../_account/use-way-back.client";
import { GuestWorkChoice } from "./guest-work-choice.client";

export function SignUp({ locale, next }: { locale: Locale; next: string }) {
  const goBack = useWayBack(next);
  const [ownsGuestWork, setOwnsGuestWork] = useState<boolean>();
  return (
    <SignUpForm
      locale={locale}
      submit={async (account) => {
        const created = await send("POST", "/api/account", { ...account, locale });
        if (!created.ok) return created;
        const signedIn = await confirmSession().catch((): FormResult => ({ ok: true }));
        // The account exists either way. If signing in failed, the sign-in page says why.
        if (signedIn.ok) {
          if (ownsGuestWork !== undefined) noteGuestAnswer(ownsGuestWork);
          goBack();
        } else {
          location.assign(
            `/${locale}/sign-in?error=${signedIn.problem}&next=${encodeURIComponent(next)}`,
          );
        }
        return { ok: true };
      }}
    >
      <GuestWorkChoice locale={locale} onAnswer={setOwnsGuestWork} />
    </SignUpForm>
  );
}
