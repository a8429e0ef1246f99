"use client";

import { usePathname, useRouter } from "next/navigation";
import { type ReactNode, startTransition, useEffect, useState } from "react";
import { onPageRestored } from "@/lib/browser/page-restored";
import { isOwnerCurrent } from "@/lib/progress/client/page-owner";
import { refreshReader } from "@/lib/progress/client/reader";
import { documentArrival } from "@/lib/ui/shell/return-to-place";
import styles from "./refresh-on-return.module.css";

/** The server renders these pages for one person. */
const personalPages = /^\/[^/]+\/(admin|classes|progress|settings|sign-in|sign-up)(\/|$)/;
const retryMs = 5_000;

/** If a refresh fails, Next loads the document again, and an error page would replace this one. */
async function isServerReachable(): Promise<boolean> {
  const response = await fetch("/api/viewer").catch(() => undefined);
  return response?.ok ?? false;
}

/**
 * Back and Forward show a page as it was left, from the router's cache or the browser's. This
 * updates it in place, which keeps the scroll position and the contents of fields. Until then, a
 * personal page shows `warning`.
 */
export function RefreshOnReturn({ warning }: { readonly warning: string }): ReactNode {
  const router = useRouter();
  const pathname = usePathname();
  // Each return makes a new object, so that it starts a refresh even for the same path.
  const [stalePage, setStalePage] = useState<{ readonly path: string }>();

  useEffect(() => {
    function noteReturn(): void {
      refreshReader();
      const path = location.pathname;
      setStalePage(personalPages.test(path) ? { path } : undefined);
    }
    function onPopState({ state }: PopStateEvent): void {
      // A link to a heading also fires this event, but without the router's state.
      if (state) noteReturn();
    }
    // The HTTP cache holds no personal page, so only the stored progress can be old.
    if (documentArrival() === "history") refreshReader();
    addEventListener("popstate", onPopState);
    const unsubscribe = onPageRestored(noteReturn);
    return () => {
      removeEventListener("popstate", onPopState);
      unsubscribe();
    };
  }, []);

  useEffect(() => {
    if (stalePage?.path !== pathname) return;
    let isCancelled = false;
    let retry: ReturnType<typeof setTimeout> | undefined;
    async function refreshPage(): Promise<void> {
      const isReachable = await isServerReachable();
      if (isCancelled) return;
      if (!isReachable || !isOwnerCurrent()) {
        retry = setTimeout(() => void refreshPage(), retryMs);
        return;
      }
      // The transition removes the warning in the same render that shows the new data.
      startTransition(() => {
        router.refresh();
        setStalePage(undefined);
      });
    }
    void refreshPage();
    return () => {
      isCancelled = true;
      clearTimeout(retry);
    };
  }, [router, pathname, stalePage]);

  if (stalePage?.path !== pathname) return null;
  return (
    <p role="alert" className={styles.warning}>
      {warning}
    </p>
  );
}
