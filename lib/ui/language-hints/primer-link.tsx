import { BookOpen } from "lucide";
import { siteUrl } from "@/lib/browser/site-url";
import type { PrimerSection } from "@/lib/contract/language-hint";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/language-hints";
import { Icon } from "../primitives/icon";
import { VisuallyHidden } from "../primitives/visually-hidden";
import styles from "./language-hints.module.css";

export interface PrimerPlace {
  /** The primer's page, such as `/en/learn/typescript`. */
  readonly primer: string;
  readonly section: PrimerSection;
  readonly locale: Locale;
}

export function primerLink({ primer, section, locale }: PrimerPlace): {
  href: string;
  label: string;
} {
  const words = messages[locale];
  return {
    href: siteUrl(`${primer}#${section}`),
    label: fill(words.primer, { section: words.sections[section] }),
  };
}

/** It opens a new tab, so that the student keeps their code in view. */
export function PrimerLink(place: PrimerPlace) {
  const { href, label } = primerLink(place);
  return (
    <a href={href} target="_blank" rel="noreferrer" className={styles.link}>
      <Icon of={BookOpen} size={14} /> {label}{" "}
      <VisuallyHidden>({messages[place.locale].newTab})</VisuallyHidden>
    </a>
  );
}
