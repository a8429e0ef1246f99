import type { TrackEnding } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";

/** A mission or a lab has its own title. A finale's is among the messages. */
export function nameEnding(ending: TrackEnding, locale: Locale): string {
  return ending.kind === "finale" ? messages[locale].finales[ending.id].title : ending.title;
}
