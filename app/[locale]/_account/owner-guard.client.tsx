"use client";

import { usePathname } from "next/navigation";
import { type ReactNode, useEffect, useSyncExternalStore } from "react";
import { hasAccountChanged, subscribeToOwner, watchOwner } from "@/lib/progress/client/page-owner";
import { sendUnsentWork } from "@/lib/progress/client/reader";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { sendClassWork } from "./class-work.client";
import styles from "./owner-guard.module.css";

interface Props {
  readonly text: Readonly<Record<"title" | "text" | "signIn" | "reload", string>>;
  readonly signInHref: string;
}

const focus = (element: HTMLElement | null): void => element?.focus();

/** The style sheet hides the rest of the page for as long as the cover is mounted. */
function coverPage(): () => void {
  document.body.toggleAttribute("data-covered", true);

  return () => document.body.removeAttribute("data-covered");
}

/** Sends the account's unsent work from every page, and hides the page while that account is not signed in. */
export function OwnerGuard({ text, signInHref }: Props): ReactNode {
  const isChanged = useSyncExternalStore(subscribeToOwner, hasAccountChanged, () => false);
  const pathname = usePathname();
  useEffect(() => watchOwner(), []);
  useEffect(() => sendUnsentWork(sendClassWork), [pathname]);
  if (!isChanged) return null;
  return (
    <main ref={coverPage} className={styles.cover}>
      <h1 ref={focus} tabIndex={-1}>
        {text.title}
      </h1>
      <p>{text.text}</p>
      <div className={styles.actions}>
        <button
          type="button"
          className={buttonClass({ kind: "primary" })}
          onClick={() => location.reload()}
        >
          {text.reload}
        </button>
        <a className={buttonClass({})} href={signInHref} target="_blank" rel="noreferrer">
          {text.signIn}
        </a>
      </div>
    </main>
  );
}
