"use client";

import { usePathname } from "next/navigation";
import { type ReactNode, useEffect, useSyncExternalStore } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { openGuestQuestion, watchGuestQuestion } from "@/lib/progress/client/guest-question";
import {
  hasAccountChanged,
  pageOwner,
  subscribeToOwner,
  watchOwner,
} from "@/lib/progress/client/page-owner";
import { sendUnsentWork } from "@/lib/progress/client/reader";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { sendClassWork } from "./class-work.client";
import styles from "./owner-guard.module.css";

interface Props {
  readonly text: Readonly<
    Record<"title" | "text" | "guestTitle" | "guestText" | "signIn" | "reload", string>
  >;
  readonly locale: Locale;
}

const loadDialog = () => import("./guest-work-dialog.client");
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
  const question = useSyncExternalStore(watchGuestQuestion, openGuestQuestion, () => undefined);
  const { value: dialog, failure } = useLoaded(loadDialog, question !== undefined);
  // The account's work waits for the answer, so a dialog that cannot load must not hold it up.
  useEffect(() => failure && question?.answer(undefined), [failure, question]);
  useEffect(() => watchOwner(), []);
  useEffect(() => sendUnsentWork(sendClassWork), [pathname]);
  if (!isChanged)
    return question && dialog && <dialog.GuestWorkDialog locale={locale} {...question} />;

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
