"use client";

import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-forms";
import styles from "../../_parts/classes.module.css";
import { Choice, TimeZoneChoice } from "../../_parts/fields.client";
import { optionsOf } from "../../_parts/options";
import { useDraftField } from "../../_parts/use-draft";

interface Props {
  locale: Locale;
  label: string;
  current: string;
}

/** Once another zone is chosen, the form cannot be saved without saying what the dates keep. */
export function TimeZoneFields({ locale, label, current }: Props): ReactNode {
  const words = messages[locale].datesKeep;
  const [zone] = useDraftField("timeZone", current);
  return (
    <>
      <TimeZoneChoice label={label} current={current} />
      {zone !== current && (
        <>
          <Choice
            name="datesKeep"
            label={words.label}
            options={optionsOf(words.choices)}
            required
          />
          <p role="status" className={styles.note}>
            {words.hint}
          </p>
        </>
      )}
    </>
  );
}
