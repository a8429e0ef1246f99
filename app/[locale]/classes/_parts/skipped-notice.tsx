import type { ReactNode } from "react";
import type { WithSkipped } from "@/lib/classes/model/skipped";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-forms";
import { Notice } from "@/lib/ui/primitives/notice";

/** Takes the place of "Saved" when an action has left somebody or something out. */
export function SkippedNotice({ locale, skipped }: { locale: Locale } & WithSkipped): ReactNode {
  return (
    <Notice tone="warn">
      {messages[locale].skipped}
      <ul>
        {skipped.map((line) => (
          <li key={line.en}>{line[locale]}</li>
        ))}
      </ul>
    </Notice>
  );
}
