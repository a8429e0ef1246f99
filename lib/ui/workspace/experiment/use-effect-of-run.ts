"use client";
import { sameProgram } from "@/lib/contract/stage-code";
import type { ReportView, ShownRun } from "../results/view";
import { type Effect, findEffect } from "./effect";
import { useExperiment } from "./use-experiment";

/** Undefined unless an experiment is under way, and this browser's run is of changed code. */
export function useEffectOfRun(
  run: ShownRun | undefined,
  view: ReportView | undefined,
): Effect | undefined {
  const { experiment, begun } = useExperiment();
  if (!experiment || !begun || !run || !view || run.isGrade) return undefined;
  return sameProgram(run.files, begun.passingFiles) ? undefined : findEffect(experiment, view);
}
