"use client";
import { useMemo } from "react";
import type { Experiment } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { itemPrefix } from "@/lib/contract/work-items";
import { useWorkspace } from "../context";
import { useItems } from "../use-items";
import { stopWatchingRestore, watchRestore } from "./watch-restore";

/** An experiment that is under way. It is a stored item, so a reload loses neither part. */
interface BegunExperiment {
  readonly passingFiles: SourceFiles;
  /** The index of the option that the student chose. */
  readonly prediction: number;
}

export interface ExperimentControl {
  readonly experiment: Experiment | undefined;
  readonly begun: BegunExperiment | undefined;
  begin(prediction: number): void;
  /** Ends it, and leaves the editor's code as it is. */
  end(): void;
  /** Ends it, brings the passing code back, and runs that. An undo resumes it. */
  restore(): void;
}

export function useExperiment(): ExperimentControl {
  const { lab, services, files, replaceFiles, run } = useWorkspace();
  const key = itemPrefix.experiment + lab.id;
  const stored = useItems(services.items).texts[key];
  const begun = useMemo(() => parseBegun(stored), [stored]);
  function store(text: string | null): void {
    stopWatchingRestore(files);
    services.items.set({ [key]: text });
  }
  return {
    experiment: lab.experiment,
    begun,
    end: () => store(null),
    begin(prediction) {
      const passingFiles = files.draft().files;
      store(JSON.stringify({ passingFiles, prediction }));
    },
    restore() {
      if (!begun || !stored) return;
      const brokenFiles = files.get();
      replaceFiles(begun.passingFiles, "restore");
      store(null);
      watchRestore(files, brokenFiles, (isUndone) =>
        services.items.set({ [key]: isUndone ? stored : null }),
      );
      run.start();
    },
  };
}

/** An item can come from a work file, which anybody can edit. */
function parseBegun(text: string | undefined): BegunExperiment | undefined {
  try {
    const begun = JSON.parse(text ?? "") as BegunExperiment;
    const areTexts = Object.values(begun.passingFiles).every((file) => typeof file === "string");
    return areTexts ? begun : undefined;
  } catch {
    return undefined;
  }
}
