"use client";

import { type ReactNode, useEffect, useSyncExternalStore } from "react";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { currentUnread, refreshUnread, watchUnread } from "@/lib/progress/client/unread";
import { classNames } from "@/lib/ui/primitives/class-names";
import styles from "@/lib/ui/shell/header.module.css";
import { usePagePath } from "@/lib/ui/shell/use-page-path";

export interface UnreadLinkProps {
  readonly locale: Locale;
  readonly label: string;
  readonly icon: ReactNode;
}

/** Leads to the oldest unread message in the viewer's classes, if there is one. */
export function UnreadLink({ locale, label, icon }: UnreadLinkProps): ReactNode {
  const path = usePagePath();
  const unread = useSyncExternalStore(watchUnread, currentUnread, () => undefined);
  useEffect(() => {
    void refreshUnread();
  }, [path]);
  if (!unread) return null;

  const name = fill(label, { count: unread.count });
  return (
    <a
      href={`/${locale}${unread.path}`}
      aria-label={name}
      title={name}
      className={classNames(styles.item, styles.unread)}
    >
      {icon} {unread.count}
    </a>
  );
}
