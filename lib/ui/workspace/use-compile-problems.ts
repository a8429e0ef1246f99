"use client";
import { useEffect, useState } from "react";
import type { SourceFiles, Stop } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { Problem } from "./editor/types";
import type { FileStore } from "./file-store";
import type { Runner } from "./types";

/** Somebody who types on is left alone, and a page that opens comes first. Milliseconds. */
const pauses = { typing: 500, opening: 2_000 };

/**
 * What the graders' compiler says of the files, while they are written and before anything runs.
 * @param ready whether the student's text is there
 */
export function useCompileProblems(
  runner: Runner,
  files: FileStore,
  ready: boolean,
): readonly Stop[] {
  const [problems, setProblems] = useState<readonly Stop[]>([]);
  useEffect(() => {
    if (!ready) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let gone = false;
    const check = async (): Promise<void> => {
      const text = files.get();
      const found = await runner.check(text);
      // An answer about an older text is no answer.
      if (!gone && files.get() === text)
        setProblems((before) => (before.length === 0 && found.length === 0 ? before : found));
    };
    const later = (pause: number): void => {
      clearTimeout(timer);
      timer = setTimeout(() => void check(), pause);
    };
    later(pauses.opening);
    const compile = compileAhead(async (text) => gone || runner.check(text), files);
    const unsubscribe = files.subscribe(() => {
      void compile();
      later(pauses.typing);
    });
    return () => {
      gone = true;
      clearTimeout(timer);
      unsubscribe();
    };
  }, [runner, files, ready]);
  return problems;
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

/** As entries of the list of problems. `explained`: only what the lab says in its own words; the full editor finds the rest by itself. */
export function asProblems(
  stops: readonly Stop[],
  say: (text: Text) => string,
  explained: boolean,
): readonly Problem[] {
  return stops.flatMap(({ at, explanation, message = "" }): Problem[] =>
    at && (explanation || !explained)
      ? [{ ...at, severity: "error", message: explanation ? say(explanation) : message }]
      : [],
  );
}
