import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/withheld";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { WhileLocked } from "./while-locked.client";

/** Marks a mission or an exercise that the reader cannot open yet. */
export function LockedMark({ locale, step }: { locale: Locale; step: string }): ReactNode {
  return (
    <WhileLocked step={step}>
      <StatusMark status="queued">{messages[locale].mark}</StatusMark>
    </WhileLocked>
  );
}
