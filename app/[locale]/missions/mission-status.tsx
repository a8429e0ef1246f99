import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { MissionMark } from "./mission-mark.client";

/** The mark on a mission's card. It is rendered here, so the messages stay on the server. */
export function MissionStatus({ locale, id }: { locale: Locale; id: string }): ReactNode {
  const text = messages[locale];
  return (
    <MissionMark
      id={id}
      verified={<StatusMark status="verified">{text.verified}</StatusMark>}
      done={<StatusMark status="passed">{text.done}</StatusMark>}
    />
  );
}
