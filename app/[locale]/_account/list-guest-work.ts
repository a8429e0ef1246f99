import type { Locale } from "@/lib/i18n/locales";
import * as words from "@/lib/i18n/messages/guest-work";
import type { GuestWork } from "@/lib/progress/client/guest-question";

const counted = ["labs", "lessons", "answers", "attempts"] as const;

/** Gives only counts, because the work may be somebody else's. */
export function listGuestWork(locale: Locale, work: GuestWork): string[] {
  const text = words[locale];
  const counts = counted.filter((kind) => work[kind] > 0).map((kind) => text[kind](work[kind]));
  return work.hasMore ? [...counts, text.more] : counts;
}
