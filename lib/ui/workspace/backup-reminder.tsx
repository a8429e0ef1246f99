"use client";
import { isStaticSite } from "@/lib/browser/site-url";
import { useWorkspace } from "./context";
import { ExpiryReminder } from "./expiry-reminder";
import { useLocale, useWords } from "./words";

/** Only a guest's code is at risk, because an account keeps the drafts. */
export function BackupReminder() {
  const t = useWords().save.expiry;
  const locale = useLocale();
  const { viewer } = useWorkspace();
  if (viewer.signedIn) return null;
  return <ExpiryReminder locale={locale}>{isStaticSite() ? t.static : t.guest}</ExpiryReminder>;
}
