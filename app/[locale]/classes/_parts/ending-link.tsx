import type { TrackEnding } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-plan";
import * as tracks from "@/lib/i18n/messages/tracks";
import { Link } from "@/lib/ui/primitives/link";

/** Follows the last assignment of a track, in the planner and in a student's list. */
export function EndingLink({ locale, ending }: { locale: Locale; ending: TrackEnding }) {
  return (
    <>
      <Link href={ending.href}>{tracks[locale].toEnding[ending.kind](ending.title)}</Link> ·{" "}
      {messages[locale].ending}
    </>
  );
}
