"use client";

import { useEffect } from "react";

/**
 * Opens the fold that the URL points into, and every fold of the text while it is printed. Browsers open a fold by themselves only
 * in recent versions, and never after a soft navigation.
 */
export function FoldOpener() {
  useEffect(() => {
    let closed: HTMLDetailsElement[] = [];
    const listeners = Object.entries({
      hashchange: openTarget,
      beforeprint() {
        closed = [
          ...document.querySelectorAll<HTMLDetailsElement>(
            ":is(article, article :not([data-prediction])) > details:not([open])",
          ),
        ];
        for (const fold of closed) fold.open = true;
      },
      afterprint() {
        for (const fold of closed) fold.open = false;
      },
    });
    openTarget();
    for (const [name, listener] of listeners) addEventListener(name, listener);
    return () => listeners.forEach(([name, listener]) => removeEventListener(name, listener));
  }, []);
  return null;
}

function openTarget(): void {
  // Browsers percent-encode a Chinese id.
  const id = new URLSearchParams(`id=${location.hash.slice(1)}`).get("id") ?? "";
  const target = document.getElementById(id);
  for (let fold; (fold = target?.closest<HTMLDetailsElement>("details:not([open])"));) {
    fold.open = true;
    target?.scrollIntoView();
  }
}
