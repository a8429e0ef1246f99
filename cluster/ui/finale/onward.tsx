import type { ReactNode } from "react";
import type { FinaleOutline } from "@/cluster/finale/outline";
import type { Locale } from "@/lib/i18n/locales";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Transcript } from "@/lib/ui/tour/record";
import styles from "./closing.module.css";

interface Props {
  readonly outline: FinaleOutline;
  readonly locale: Locale;
}

/** Says how a student continues outside the course, if the finale has such advice. */
export function Onward({ outline: { onward }, locale }: Props): ReactNode {
  if (!onward) return null;
  return (
    <div className={styles.onward}>
      <h3>{onward.title[locale]}</h3>
      <p>{inlineMarkup(onward.say[locale])}</p>
      <Transcript text={onward.commands} label={onward.title[locale]} />
    </div>
  );
}
