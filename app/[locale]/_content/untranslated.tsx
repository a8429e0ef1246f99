import type { CompiledMdx } from "@/lib/content";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import styles from "@/lib/ui/lesson/lesson.module.css";

type MaybeUntranslated = Pick<CompiledMdx, "original">;

/** The `lang` attribute of a text. A translated text needs none, because it inherits the page's. */
export function langOf({ original }: MaybeUntranslated): string | undefined {
  return original && languageTag[original];
}

/** Tells the reader that a text is shown in the other language. Renders nothing if it is translated. */
export function UntranslatedNotice({ text, locale }: { text: MaybeUntranslated; locale: Locale }) {
  if (!text.original) return null;
  return (
    <p role="note" className={`${styles.stale} ${styles.staleTop}`}>
      {messages[locale].lesson.untranslated}
    </p>
  );
}
