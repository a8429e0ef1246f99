import type { ReactNode } from "react";
import type { FinaleOutline } from "@/cluster/finale/outline";
import type { Locale } from "@/lib/i18n/locales";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import styles from "./closing.module.css";

interface Props {
  readonly outline: FinaleOutline;
  readonly locale: Locale;
}

/** Says how a student continues outside the course, if the finale has such advice. */
export function Onward({ outline: { onward }, locale }: Props): ReactNode {
  return onward?.map(({ title, say, link }) => (
    <div key={title.en} className={styles.onward}>
      <h3>{title[locale]}</h3>
      <p>{inlineMarkup(say[locale])}</p>
      <Link href={`/${locale}/learn/${link.lesson}#${link.section}`}>{link.label[locale]}</Link>
    </div>
  ));
}
