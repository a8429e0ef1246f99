import { Fragment, type ReactNode } from "react";
import { languageHintAdvice, type LanguageHint } from "@/lib/contract/language-hint";
import type { Position } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/language-hints";
import { inlineMarkup } from "../mdx/inline-markup";
import { Code } from "../primitives/code";
import styles from "./language-hints.module.css";
import { PrimerLink } from "./primer-link";

interface Props {
  readonly habits: readonly LanguageHint[] | undefined;
  readonly locale: Locale;
  /** The primer's page, if the course has that lesson. */
  readonly primer?: string | undefined;
  /** Replaces the sentence above habits that are not known to be the cause. */
  readonly lead?: string;
  /** Shows a hint's position. Default: as text. */
  readonly place?: (at: Position) => ReactNode;
}

/** Advice on Python and Go in the student's code. The cause of an error comes first. */
export function LanguageHintList({ habits = [], locale, primer, lead, place }: Props) {
  if (habits.length === 0) return null;
  const words = messages[locale];
  const hasCause = habits[0]?.isCause;
  const placeOf = (at: Position): ReactNode =>
    place?.(at) ?? fill(words.place, { file: at.file, line: at.line });
  return (
    <div className={styles.hints} data-habits>
      {habits.map((hint, index) => (
        <Fragment key={index}>
          {index === (hasCause ? 1 : 0) && (
            <p className={styles.lead}>{hasCause ? words.also : (lead ?? words.maybe)}</p>
          )}
          <div className={styles.hint}>
            <p className={styles.advice}>{adviceOf(hint, locale)}</p>
            <p className={styles.why}>{inlineMarkup(hint.why[locale])}</p>
            <p className={styles.more}>
              <span>{placeOf(hint.at)}</span>
              {primer && <PrimerLink primer={primer} section={hint.section} locale={locale} />}
            </p>
          </div>
        </Fragment>
      ))}
    </div>
  );
}

function adviceOf(hint: LanguageHint, locale: Locale): ReactNode {
  return languageHintAdvice[locale].split(/\{(\w+)\}/).map((part, index) =>
    part === "write" || part === "found" ? (
      <Code key={index} data-part={part}>
        {hint[part]}
      </Code>
    ) : (
      part
    ),
  );
}
