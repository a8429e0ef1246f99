"use client";
import { useCallback, useMemo, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { EditorFiles } from "../file-store";
import type { EditorSetup } from "../types";
import { watchProblems } from "./diagnostics";
import { loadMonaco } from "./load";
import { bindModels } from "./models";
import { followTheme, type MonacoApi } from "./themes";
import { checkTypes } from "./type-check";
import type { Problem } from "./types";
import { TypeChecker } from "./typescript/checker";
import { offerFeatures } from "./typescript/features";

export type MonacoState =
  | { readonly phase: "off" }
  | { readonly phase: "loading"; readonly giveUp: () => void }
  | { readonly phase: "ready"; readonly api: MonacoApi; readonly hasCheckedTypes: boolean }
  | { readonly phase: "failed"; readonly retry: () => void; readonly giveUp: () => void };

/**
 * Loads Monaco while it is wanted and keeps its models alive as long as the workspace is, so that a change of layout
 * costs neither text nor undo. It is fetched at once, but the models wait until the files are `ready` (the stored draft is
 * in them), so that the editor's undo cannot reach back before the draft. Types are checked once the caller has called
 * `releaseWorkers`.
 */
export function useMonaco(
  setup: EditorSetup,
  files: EditorFiles,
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
      const paths = Object.keys(files.get());
      const checker = new TypeChecker(api, setup, locale, paths);
      const cleanups = [
        followTheme(api),
        bindModels(api, files, readonly),
        offerFeatures(api, checker),
        checkTypes(api, checker, files, locale, () => setCheckedTypes(true), setup.hasTimers),
        watchProblems(api, paths, onProblems),
        () => checker.stop(),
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
