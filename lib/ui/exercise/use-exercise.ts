"use client";
import { useEffect, useRef, useState } from "react";
import {
  exerciseFile,
  exerciseFiles,
  exerciseResult,
  type ExerciseCode,
  type ExerciseResult,
} from "@/lib/contract/exercise";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { useFiles } from "../workspace/context";
import { createFileStore, type FileStore } from "../workspace/file-store";
import { createStored, useStored } from "../workspace/stored";

/** The grader, which all exercises of a page share. It is loaded at the first call. */
export interface ExerciseGrader {
  warm(): void;
  /** Whether a run has finished, so that the next one has nothing to download. */
  isLoaded(): boolean;
  /** Rejects if the grader could not be loaded. */
  run(files: SourceFiles, signal: AbortSignal): Promise<Report>;
}

export interface FinishedRun {
  /** Counts the runs, so that a repeated result is shown and announced again. */
  readonly number: number;
  readonly text: string;
  readonly result: ExerciseResult;
}

export interface ExerciseWork {
  readonly files: FileStore;
  readonly text: string;
  readonly isSolved: boolean;
  readonly phase: "idle" | "loading" | "running" | "unavailable";
  readonly last: FinishedRun | undefined;
  readonly start: () => void;
  readonly stop: () => void;
}

/**
 * The reader's code, and runs of it. The browser keeps the code, and whether it has ever passed.
 * @param name unique among the course's exercises; without it, the browser keeps nothing
 */
export function useExercise(
  name: string | undefined,
  code: ExerciseCode,
  grader: ExerciseGrader,
): ExerciseWork {
  const { starter } = code;
  const [{ files, draft, solved }] = useState(() => ({
    files: createFileStore({ [exerciseFile]: starter }, new Set()),
    draft: createStored<string | null>(name && `reconcile.exercise.${name}`, null, (stored) =>
      typeof stored === "string" ? stored : null,
    ),
    solved: createStored(
      name && `reconcile.exercise.${name}.solved`,
      false,
      (stored) => stored === true,
    ),
  }));
  const [isSolved, setSolved] = useStored(solved);
  const text = useFiles(files)[exerciseFile] ?? "";
  const [phase, setPhase] = useState<ExerciseWork["phase"]>("idle");
  const [last, setLast] = useState<FinishedRun>();
  const running = useRef<AbortController>(undefined);

  useEffect(() => {
    files.edit(exerciseFile, draft.get() ?? starter);
    return files.subscribe(() => {
      const edited = files.get()[exerciseFile] ?? "";
      // An unedited starter is not kept, so that the reader gets a later version of it.
      draft.set(edited === starter ? null : edited);
    });
  }, [files, draft, starter]);

  function stop(): void {
    running.current?.abort();
    setPhase("idle");
  }

  async function run(): Promise<void> {
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    setPhase(grader.isLoaded() ? "running" : "loading");
    const report = await grader.run(exerciseFiles(code, text), signal).catch(() => undefined);
    if (signal.aborted) return;
    setPhase(!report || report.stop?.code === "infrastructure" ? "unavailable" : "idle");
    // A run of another exercise cancels this one.
    if (!report || ["infrastructure", "cancelled"].includes(report.stop?.code ?? "")) return;
    const result = exerciseResult(report);
    setLast((before) => ({ number: (before?.number ?? 0) + 1, text, result }));
    if (result.passed) setSolved(true);
  }

  return { files, text, isSolved, phase, last, start: () => void run(), stop };
}
