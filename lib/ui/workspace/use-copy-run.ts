"use client";
import { useEffect, useEffectEvent } from "react";
import type { WorkspaceValue } from "./context";

/** Opens a copy of somebody's code on the run that they had. */
export function useCopyRun(workspace: WorkspaceValue): void {
  const { copy, lab, drafts, services, run, partial, goToStage } = workspace;
  const start = useEffectEvent(() => {
    const test = lab.tests.find(({ id }) => id === copy?.test);
    if (!test) return run.start(copy?.seed);
    goToStage(test.group);
    const hidden = test.hidden && ({ kind: "hidden", tools: services.hiddenTests?.tools } as const);
    partial.start({ title: test.title, tests: [test.id], seed: copy?.seed, ...hidden });
  });
  const isReady = copy !== undefined && drafts.loaded;
  useEffect(() => {
    if (isReady) start();
  }, [isReady]);
}
