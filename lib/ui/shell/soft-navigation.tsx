"use client";

import { usePathname, useRouter } from "next/navigation";
import { type ReactNode, useEffect, useLayoutEffect, useState, useTransition } from "react";
import { openSavers, type Saver, trySending } from "@/lib/browser/savers";
import { VisuallyHidden } from "../primitives/visually-hidden";
import { onOpenPage } from "./open-page";
import styles from "./soft-navigation.module.css";

interface Props {
  readonly unsavedQuestion: string;
  /** Tells a screen reader that a page is loading. */
  readonly loadingText: string;
}

const isAtRisk = (saver: Saver): boolean => !saver.survivesLinks && saver.holdsWork();

/**
 * Follows every `Link` of the page within the document. One listener for all of them: a link
 * itself needs no script. The browser shows no spinner for such a link, so this shows a bar.
 *
 * `next/link` would add 3 kB to every lesson, and prefetch every linked page.
 */
export function SoftNavigation({ unsavedQuestion, loadingText }: Props): ReactNode {
  const router = useRouter();
  const [isSaving, setSaving] = useState(false);
  const [isLoading, startLoading] = useTransition();
  const pathname = usePathname();

  // A passive effect would keep the previous path for a moment after the next page has appeared.
  useLayoutEffect(() => {
    // A link within a page adds a history entry without the router's state. The router ignores a
    // return to such an entry, even from another page.
    function returnToFragment({ state }: PopStateEvent): void {
      if (state || location.pathname === pathname) return;
      startLoading(() => router.replace(location.href, { scroll: false }));
    }
    addEventListener("popstate", returnToFragment);
    return () => removeEventListener("popstate", returnToFragment);
  }, [router, pathname]);

  useEffect(() => {
    const open = (href: string): void => startLoading(() => router.push(href));
    let latestUrl: URL | undefined;

    // The router fires no `beforeunload`, so the browser would not ask about unsaved work.
    async function navigate(url: URL): Promise<void> {
      latestUrl = url;
      const atRisk = openSavers().filter(isAtRisk);
      setSaving(true);
      if (atRisk.length > 0) await trySending(atRisk);
      if (url !== latestUrl) return;
      setSaving(false);
      if (atRisk.some(isAtRisk) && !confirm(unsavedQuestion)) return;
      open(url.pathname + url.search + url.hash);
    }

    const follow = (event: MouseEvent) => {
      const opensElsewhere =
        event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
      const link =
        event.target instanceof Element
          ? event.target.closest<HTMLAnchorElement>("a[data-soft]")
          : null;
      if (
        !link ||
        opensElsewhere ||
        event.defaultPrevented ||
        link.target ||
        link.origin !== location.origin
      )
        return;
      // Within the page the browser moves, and keeps its history, by itself.
      if (link.hash && link.pathname === location.pathname && link.search === location.search)
        return;
      event.preventDefault();
      void navigate(new URL(link.href));
    };

    document.addEventListener("click", follow);
    const unsubscribe = onOpenPage(open);

    return () => {
      document.removeEventListener("click", follow);
      unsubscribe();
    };
  }, [router, unsavedQuestion]);

  return (
    <div aria-live="polite">
      {(isSaving || isLoading) && (
        <div className={styles.bar} data-loading-page>
          <VisuallyHidden>{loadingText}</VisuallyHidden>
        </div>
      )}
    </div>
  );
}
