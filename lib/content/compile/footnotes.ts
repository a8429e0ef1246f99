import type { Locale } from "@/lib/i18n/locales";
import type { FootnoteMessages } from "./compile";

/** The compiler writes these labels into the text, so they are not in the message catalog. */
export const footnoteLabels: Record<Locale, FootnoteMessages> = {
  en: { heading: "Footnotes", back: "Back to the text" },
  zh: { heading: "脚注", back: "返回正文" },
};
