import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/tracks";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { ByTrack } from "./by-track.client";

/** Marks a track's card if the reader follows that track. */
export function YourTrack({ locale, id }: { locale: Locale; id: string }): ReactNode {
  const mark = <StatusMark status="open">{messages[locale].yours}</StatusMark>;
  return <ByTrack ids={[id]}>{mark}</ByTrack>;
}
