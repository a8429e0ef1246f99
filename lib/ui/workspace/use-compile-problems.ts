"use client";
import { useEffect, useState } from "react";
import { causeOf } from "@/lib/contract/language-hint";
import type { CompilerFindings, SourceFiles, Stop } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { Problem } from "./editor/types";
import type { FileStore } from "./file-store";
import type { Runner } from "./types";

/** The pause in typing after which problems are shown, in ms. */
const pauseMs = 500;

/** The compiler's findings, and the texts that they are about. */
type CheckedFiles = CompilerFindings & { readonly files: SourceFiles };

interface CompilerState {
  readonly isChecked: boolean;
  /** True until the compiler has answered or failed for the first time. */
  readonly isLoading: boolean;
}

const unchecked: CheckedFiles = { problems: [], habits: [], files: {} };

const isClean = ({ problems, habits }: CompilerFindings): boolean =>
  problems.length + habits.length === 0;

/**
 * What the graders' compiler says of the files, while they are written and before anything runs.
 * @param ready whether the editor has the student's text. The compiler is not downloaded before that, because it would delay the editor.
 */
export function useCompileProblems(
  runner: Runner,
  files: FileStore,
  ready: boolean,
): CheckedFiles & CompilerState {
  const [checked, setChecked] = useState<CheckedFiles>();
  const [isLoading, setLoading] = useState(true);
  useEffect(() => {
    if (!ready) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isStopped = false;
    const check = async (): Promise<void> => {
      const text = files.get();
      const found = await runner.check(text);
      setLoading(false);
      // The result is discarded if the files have changed in the meantime.
      if (isStopped || files.get() !== text) return;
      const latest = found && { ...found, files: text };
      setChecked((before) =>
        before && latest && isClean(before) && isClean(latest) ? before : latest,
      );
    };
    runner.warm();
    void check();
    const compile = compileAhead(async (text) => isStopped || runner.check(text), files);
    const unsubscribe = files.subscribe(() => {
      void compile();
      clearTimeout(timer);
      timer = setTimeout(() => void check(), pauseMs);
    });
    // The compiler's download may have failed while the browser was offline.
    const checkAgain = (): void => void check();
    window.addEventListener("online", checkAgain);
    return () => {
      isStopped = true;
      window.removeEventListener("online", checkAgain);
      clearTimeout(timer);
      unsubscribe();
    };
  }, [runner, files, ready]);
  return { ...(checked ?? unchecked), isChecked: checked !== undefined, isLoading };
}

/** Returns what to call after an edit, so that a run finds its files compiled. One text at a time: a run never waits behind a queue of old ones. */
export function compileAhead(
  compile: (text: SourceFiles) => Promise<unknown>,
  files: FileStore,
): () => Promise<void> {
  let busy = false;
  return async () => {
    if (busy) return;
    busy = true;
    let text;
    do {
      text = files.get();
      await compile(text);
    } while (text !== files.get());
    busy = false;
  };
}

/**
 * Converts the compiler's stops to entries of the problem list. Language hints have entries of
 * their own.
 * @param onlyExplained keeps only those with an explanation, because the full editor finds the rest
 */
export function asProblems(
  stops: readonly Stop[],
  say: (text: Text) => string,
  onlyExplained: boolean,
): readonly Problem[] {
  return stops.flatMap(({ at, explanation, message = "", habits }): Problem[] =>
    at && (explanation || !onlyExplained) && !causeOf({ habits })
      ? [{ ...at, severity: "error", message: explanation ? say(explanation) : message }]
      : [],
  );
}
