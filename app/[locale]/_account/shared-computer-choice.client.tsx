"use client";

import { type ReactNode, useId, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { getJson } from "@/lib/progress/client/http";
import { pageOwner } from "@/lib/progress/client/page-owner";
import styles from "@/lib/ui/account/account.module.css";
import { accountText } from "@/lib/ui/account/messages";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { isThisComputerShared, setComputerShared } from "./shared-computer";

/** Takes effect at once, for the current session and for every way to sign in. */
export function SharedComputerChoice({ locale }: { readonly locale: Locale }): ReactNode {
  const text = accountText(locale).sharedComputer;
  const hintId = useId();
  const isHydrated = useHydrated();
  const [chosen, setChosen] = useState<boolean>();

  function choose(isShared: boolean): void {
    setComputerShared(isShared);
    setChosen(isShared);
    // The server replaces the session's cookie in its next response.
    if (pageOwner() !== null) void getJson("/api/viewer");
  }

  return (
    <div className={`${styles.choices} ${styles.computer}`}>
      <label>
        <input
          type="checkbox"
          checked={chosen ?? (isHydrated && isThisComputerShared())}
          disabled={!isHydrated}
          aria-describedby={hintId}
          onChange={({ target }) => choose(target.checked)}
        />
        {text.label}
      </label>
      <p id={hintId} className={styles.hint}>
        {text.hint}
      </p>
    </div>
  );
}
