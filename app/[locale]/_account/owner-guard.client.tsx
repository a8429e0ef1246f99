"use client";

import { usePathname } from "next/navigation";
import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { guestQuestion } from "@/lib/progress/client/guest-question";
import {
  hasAccountChanged,
  pageOwner,
  subscribeToOwner,
  watchOwner,
} from "@/lib/progress/client/page-owner";
import { sendUnsentWork } from "@/lib/progress/client/reader";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { sendClassWork } from "./class-work.client";
import styles from "./owner-guard.module.css";

interface Props {
  readonly text: Readonly<
    Record<"title" | "text" | "guestTitle" | "guestText" | "signIn" | "reload", string>
  >;
  readonly locale: Locale;
}

const focus = (element: HTMLElement | null): void => element?.focus();

/** The style sheet hides the rest of the page for as long as the cover is mounted. */
function coverPage(): () => void {
  document.body.toggleAttribute("data-covered", true);

  return () => document.body.removeAttribute("data-covered");
}

/**
 * Sends the account's unsent work from every page, asks whether a guest's work is its owner's, and
 * hides the page while that account is not signed in.
 */
export function OwnerGuard({ text, locale }: Props): ReactNode {
  const isChanged = useSyncExternalStore(subscribeToOwner, hasAccountChanged, () => false);
  const pathname = usePathname();
  const [question, setQuestion] = useState<ReactNode>(null);
  useEffect(() => {
    guestQuestion.ask = async (work, withdrawn) => {
      const { askInDialog } = await import("./guest-work-dialog.client");
      return askInDialog({ locale, work }, withdrawn, setQuestion);
    };
  }, [locale]);
  useEffect(() => watchOwner(), []);
  useEffect(() => sendUnsentWork(sendClassWork), [pathname]);
  if (!isChanged) return question;

  const isGuest = pageOwner() === null;
  return (
    <main ref={coverPage} className={styles.cover}>
      <h1 ref={focus} tabIndex={-1}>
        {isGuest ? text.guestTitle : text.title}
      </h1>
      <p>{isGuest ? text.guestText : text.text}</p>
      <div className={styles.actions}>
        <button
          type="button"
          className={buttonClass({ kind: "primary" })}
          onClick={() => location.reload()}
        >
          {text.reload}
        </button>
        {!isGuest && (
          <a
            className={buttonClass({})}
            href={`/${locale}/sign-in`}
            target="_blank"
            rel="noreferrer"
          >
            {text.signIn}
          </a>
        )}
      </div>
    </main>
  );
}
