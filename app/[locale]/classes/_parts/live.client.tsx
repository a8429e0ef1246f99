"use client";

import { useRouter } from "next/navigation";
import { useEffect, useTransition } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { refreshUnread } from "@/lib/progress/client/unread";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { send } from "./forms.client";

/** Shows a status line, and refreshes the page every 3 seconds while it is mounted. */
export function Pending({ children }: { children: string }) {
  const router = useRouter();
  const [refreshing, startRefresh] = useTransition();
  useEffect(() => {
    if (refreshing) return;
    const timer = setInterval(() => startRefresh(() => router.refresh()), 3000);
    return () => clearInterval(timer);
  }, [router, refreshing]);
  return (
    <p role="status">
      <StatusMark status="running" wrap>
        {children}
      </StatusMark>
    </p>
  );
}

/** Marks the page's comments as read. If the request fails, they simply stay unread. */
export function MarkRead({
  locale,
  url,
  values,
}: {
  locale: Locale;
  url: string;
  values?: object;
}) {
  useEffect(() => void send(locale, url, values ?? {}).then(refreshUnread), [locale, url, values]);
  return null;
}
