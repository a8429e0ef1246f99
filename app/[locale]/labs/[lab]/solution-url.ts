import { isStaticSite, siteUrl } from "@/lib/browser/site-url";
import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";

export function solutionUrl(locale: Locale, lab: string): string {
  return siteUrl(`/${locale}/labs/${lab}/solution${isStaticSite() ? ".json" : ""}`);
}

/** Undefined if the lab borrows no file. */
export function borrowedUrl(locale: Locale, { id, borrowed }: LabManifest): string | undefined {
  return borrowed && siteUrl(`/${locale}/labs/${id}/borrowed.json`);
}

export function taskUrl(locale: Locale, lab: string): string {
  return siteUrl(`/${locale}/labs/${lab}/task.json`);
}
