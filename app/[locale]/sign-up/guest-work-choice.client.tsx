"use client";

import { type ReactNode, useEffect, useId } from "react";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as words from "@/lib/i18n/messages/guest-work";
import styles from "@/lib/ui/account/account.module.css";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { listGuestWork } from "../_account/list-guest-work";

interface Props {
  readonly locale: Locale;
  /** Called with false once the question is shown. */
  readonly onAnswer: (isOwn: boolean) => void;
}

async function loadGuestWork() {
  const { findGuestWork } = await import("@/lib/progress/client/guest-consent");
  return findGuestWork();
}

/** Asks whether the guests' work in this browser is the new account's, if there is any. */
export function GuestWorkChoice({ locale, onAnswer }: Props): ReactNode {
  const text = words[locale];
  const hintId = useId();
  // If this fails, a dialog asks after the sign-up.
  const { value: work } = useLoaded(loadGuestWork);
  useEffect(() => work && onAnswer(false), [work, onAnswer]);
  if (!work) return null;

  const list = new Intl.ListFormat(languageTag[locale], { style: "narrow" });
  return (
    <div className={styles.choices}>
      <p id={hintId} className={styles.hint}>
        {text.claimHint(list.format(listGuestWork(locale, work)))}
      </p>
      <label>
        <input
          type="checkbox"
          aria-describedby={hintId}
          onChange={({ target }) => onAnswer(target.checked)}
        />
        {text.claim}
      </label>
    </div>
  );
}
