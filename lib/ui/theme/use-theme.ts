"use client";

import { useLayoutEffect, useSyncExternalStore } from "react";
import { Listeners } from "@/lib/browser/store";
import { keepTheme, settleTheme, themeChoice, type ThemeChoice } from "./theme";

const listeners = new Listeners();

/** The chosen theme, and how to choose another one. Follows the system while that is chosen. */
export function useTheme(): [ThemeChoice, (choice: ThemeChoice) => void] {
  const choice = useSyncExternalStore<ThemeChoice>(
    listeners.subscribe,
    themeChoice,
    () => "system",
  );
  useLayoutEffect(() => {
    // Also where the root element was made anew, and the head's script did not run: on error pages.
    settleTheme();
    const queries = [
      matchMedia("(prefers-color-scheme: dark)"),
      matchMedia("(forced-colors: active)"),
    ];
    for (const query of queries) query.addEventListener("change", settleTheme);
    return () => queries.forEach((query) => query.removeEventListener("change", settleTheme));
  }, []);
  return [
    choice,
    (next) => {
      keepTheme(next);
      settleTheme();
      listeners.notify();
    },
  ];
}
