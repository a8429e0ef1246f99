"use client";

import { useRouter } from "next/navigation";
import type { Viewer } from "@/lib/auth/viewer";
import type { Languages, Locale } from "@/lib/i18n/locales";
import { forgetReader, noteReader } from "@/lib/progress/client/reader";
import { deleteStorage } from "@/lib/progress/client/storage";
import { AdminForm, DeleteForm, PasswordForm, ProfileForm } from "@/lib/ui/account/settings-forms";
import { send } from "../_account/api.client";

interface Props {
  locale: Locale;
  viewer: Viewer;
}

export function Profile({ locale, viewer, languages }: Props & { languages: Languages }) {
  const router = useRouter();
  return (
    <ProfileForm
      locale={locale}
      name={viewer.name}
      language={viewer.locale}
      languages={languages}
      submit={async (change) => {
        const outcome = await send("PATCH", "/api/account", change);
        if (!outcome.ok) return outcome;
        noteReader({ viewer: { id: viewer.id, name: change.name.trim() || viewer.email } });
        router.refresh();
        return outcome;
      }}
    />
  );
}

export function Password({ locale, viewer }: Props) {
  return (
    <PasswordForm
      locale={locale}
      hasPassword={viewer.hasPassword}
      submit={(current, next) =>
        send("POST", "/api/account/password", { next, ...(viewer.hasPassword && { current }) })
      }
    />
  );
}

export function AdminClaim({ locale }: Pick<Props, "locale">) {
  return (
    <AdminForm locale={locale} submit={(token) => send("POST", "/api/account/admin", { token })} />
  );
}

export function DeleteAccount({ locale, viewer, kept }: Props & { kept: string }) {
  return (
    <DeleteForm
      locale={locale}
      hasPassword={viewer.hasPassword}
      kept={kept}
      submit={async (password) => {
        const outcome = await send(
          "DELETE",
          "/api/account",
          viewer.hasPassword ? { password } : {},
        );
        if (!outcome.ok) return outcome;
        await deleteStorage(viewer.id).catch(() => undefined);
        forgetReader();
        location.assign(`/${locale}/sign-in?deleted=1`);
        return outcome;
      }}
    />
  );
}
