"use client";
import { useRef, useState } from "react";
import {
  exerciseFile,
  exerciseFiles,
  exerciseResult,
  type ExerciseCode,
  type ExerciseResult,
} from "@/lib/contract/exercise";
import type { Inspect } from "@/lib/contract/inspection";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { findStoppedTest } from "../values/inspected-test";
import type { InspectedTest } from "../values/test-inspector";
import { useFiles } from "../workspace/context";
import type { SavedExercise } from "./use-saved-exercise";

/** The grader, which all exercises of a page share. It is loaded at the first call. */
export interface ExerciseGrader {
  warm(): void;
  /** Whether a run has finished, so that the next one has nothing to download. */
  isLoaded(): boolean;
  /** Rejects if the grader could not be loaded. */
  run(files: SourceFiles, signal: AbortSignal): Promise<Report>;
  readonly inspect: Inspect;
}

export interface FinishedRun {
  /** Counts the runs, so that a repeated result is shown and announced again. */
  readonly number: number;
  readonly text: string;
  readonly result: ExerciseResult;
  /** It is undefined if the code did not run at all. */
  readonly test: InspectedTest | undefined;
}

export interface ExerciseWork {
  readonly text: string;
  readonly phase: "idle" | "loading" | "running" | "unavailable";
  readonly last: FinishedRun | undefined;
  readonly start: () => void;
  readonly stop: () => void;
}

/** Runs of the reader's code. */
export function useExercise(
  { files, markSolved }: SavedExercise,
  code: ExerciseCode,
  grader: ExerciseGrader,
): ExerciseWork {
  const text = useFiles(files)[exerciseFile] ?? "";
  const [phase, setPhase] = useState<ExerciseWork["phase"]>("idle");
  const [last, setLast] = useState<FinishedRun>();
  const running = useRef<AbortController>(undefined);

  function stop(): void {
    running.current?.abort();
    setPhase("idle");
  }

  async function run(): Promise<void> {
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    setPhase(grader.isLoaded() ? "running" : "loading");
    const graded = exerciseFiles(code, text);
    const report = await grader.run(graded, signal).catch(() => undefined);
    if (signal.aborted) return;
    setPhase(!report || report.stop?.code === "infrastructure" ? "unavailable" : "idle");
    // A run of another exercise cancels this one.
    if (!report || ["infrastructure", "cancelled"].includes(report.stop?.code ?? "")) return;
    const result = exerciseResult(report);
    const ran = report.stop ? findStoppedTest(report) : report.tests[0];
    const test = ran && { files: graded, seed: report.seed, stop: report.stop, result: ran };
    setLast((before) => ({ number: (before?.number ?? 0) + 1, text, result, test }));
    if (result.passed) markSolved();
  }

  return { text, phase, last, start: () => void run(), stop };
}
