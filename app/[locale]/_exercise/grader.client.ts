"use client";
import { useEffect } from "react";
import type { ExerciseLab } from "@/lib/contract/exercise";
import type { BrowserGrader, BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { ExerciseGrader } from "@/lib/ui/exercise/use-exercise";

export interface ExerciseUrls extends Pick<BrowserGraderOptions, "bundleUrl" | "sandbox"> {
  readonly labUrl: string;
}

let sharedGrader: Promise<BrowserGrader> | undefined;
let hasRun = false;
let mountedExercises = 0;

/** One grader serves all exercises of a page, because its compiler is slow to load. It ends with the last of them. */
export function useSharedGrader(urls: ExerciseUrls): ExerciseGrader {
  useEffect(() => {
    mountedExercises++;
    return () => {
      if (--mountedExercises === 0) close();
    };
  }, []);
  return {
    // The run that needs the grader reports a failure to load it.
    warm: () => void open(urls).then((grader) => grader.warm(), ignore),
    isLoaded: () => hasRun,
    inspect: async (files, options) => (await open(urls)).inspect(files, options),
    async run(files, signal) {
      const report = await (await open(urls)).run(files, { verbose: true, signal });
      hasRun ||= report.verdict !== "error";
      return report;
    },
  };
}

function open(urls: ExerciseUrls): Promise<BrowserGrader> {
  return (sharedGrader ??= load(urls).catch((error: unknown) => {
    sharedGrader = undefined;
    throw error;
  }));
}

async function load({ labUrl, ...urls }: ExerciseUrls): Promise<BrowserGrader> {
  const [{ createBrowserGrader }, { fetchText }] = await Promise.all([
    import("@/lib/grader/browser/client"),
    import("@/lib/browser/download"),
  ]);
  const lab = JSON.parse(await fetchText(labUrl, AbortSignal.timeout(60_000))) as ExerciseLab;
  return createBrowserGrader({ lab, ...urls });
}

function close(): void {
  void sharedGrader?.then((grader) => grader.dispose(), ignore);
  sharedGrader = undefined;
  hasRun = false;
}

function ignore(): void {}
