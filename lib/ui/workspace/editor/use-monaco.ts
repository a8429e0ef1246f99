"use client";
import { useCallback, useMemo, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { FileStore } from "../file-store";
import type { EditorSetup } from "../types";
import { watchProblems } from "./diagnostics";
import { applyCompilerOptions, declareTimers, loadMonaco } from "./load";
import { bindModels } from "./models";
import { offerQuickFixes } from "./quick-fixes";
import { followTheme, type MonacoApi } from "./themes";
import { checkTypes } from "./type-check";
import type { Problem } from "./types";

export type MonacoState =
  | { readonly phase: "off" }
  | { readonly phase: "loading"; readonly giveUp: () => void }
  | { readonly phase: "ready"; readonly api: MonacoApi; readonly hasCheckedTypes: boolean }
  | { readonly phase: "failed"; readonly retry: () => void; readonly giveUp: () => void };

/**
 * Loads Monaco while it is wanted and keeps its models alive as long as the workspace is, so that a change of layout
 * costs neither text nor undo. It is fetched at once, but the models wait until the files are `ready` (the stored draft is
 * in them), so that the editor's undo cannot reach back before the draft.
 */
export function useMonaco(
  setup: EditorSetup,
  files: FileStore,
  locale: Locale,
  { wanted, ready, readonly }: { wanted: boolean; ready: boolean; readonly: ReadonlySet<string> },
  onProblems: (problems: readonly Problem[]) => void,
): MonacoState {
  const [givenUp, setGivenUp] = useState(false);
  const [hasCheckedTypes, setCheckedTypes] = useState(false);
  const hasModels = wanted && ready && !givenUp;
  const open = useCallback(
    async (signal: AbortSignal) => {
      const api = await loadMonaco(setup, locale);
      if (signal.aborted || !hasModels) return undefined;
      applyCompilerOptions(api, setup);
      const cleanups = [
        followTheme(api),
        bindModels(api, files, readonly),
        offerQuickFixes(api),
        ...(setup.hasTimers ? [declareTimers(api)] : []),
        checkTypes(api, files, locale, () => setCheckedTypes(true), setup.hasTimers),
        watchProblems(api, Object.keys(files.get()), onProblems),
        () => onProblems([]),
        () => setCheckedTypes(false),
      ];
      for (const cleanup of cleanups) signal.addEventListener("abort", () => cleanup());
      return api;
    },
    [setup, locale, hasModels, files, readonly, onProblems],
  );
  const { value: api, failure } = useLoaded(open, wanted);

  // Effects depend on the state, so it must keep its identity between renders.
  return useMemo((): MonacoState => {
    const giveUp = (): void => setGivenUp(true);
    function retry(): void {
      setGivenUp(false);
      failure?.retry();
    }
    if (!wanted) return { phase: "off" };
    if (givenUp || failure) return { phase: "failed", retry, giveUp };
    return api ? { phase: "ready", api, hasCheckedTypes } : { phase: "loading", giveUp };
  }, [wanted, givenUp, failure, api, hasCheckedTypes]);
}
