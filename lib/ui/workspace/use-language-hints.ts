"use client";
import { useEffect, useEffectEvent } from "react";
import type { FoundLanguageHint } from "@/lib/contract/language-hint";
import { showLanguageHints, type ShownLanguageHints } from "./editor/language-hint-markers";
import { keepConfirmedHints } from "./editor/language-hint-problems";
import type { Problem } from "./editor/types";
import type { MonacoState } from "./editor/use-monaco";

/**
 * Shows the compiler's language hints in the full editor, and returns those that it shows.
 * @param problems the type checker's, which confirm suspected language hints
 */
export function useLanguageHints(
  monaco: MonacoState,
  found: ShownLanguageHints,
  problems: readonly Problem[],
): readonly FoundLanguageHint[] {
  const habits = keepConfirmedHints(found.habits, problems);
  const api = monaco.phase === "ready" ? monaco.api : undefined;
  const show = useEffectEvent(() => api && showLanguageHints(api, { ...found, habits }));
  // New markers make a new list of problems, so the effect must not depend on that list itself.
  const offsets = habits.map(({ start }) => start).join();
  useEffect(() => show(), [api, found.habits, offsets]);
  return habits;
}
