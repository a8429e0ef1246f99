import type { ReactNode } from "react";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/mission-sources";
import { Notice } from "@/lib/ui/primitives/notice";

interface Props {
  locale: Locale;
  warnings: readonly Text[];
  className?: string | undefined;
}

/** Tells the staff which missions need a reference solution that students cannot open. */
export function SourceWarnings({ locale, warnings, ...notice }: Props): ReactNode {
  return (
    warnings.length > 0 && (
      <Notice tone="warn" title={messages[locale].staff.title} {...notice}>
        {warnings.map((warning) => (
          <p key={warning.en}>{warning[locale]}</p>
        ))}
      </Notice>
    )
  );
}
