"use client";
import { createContext, use } from "react";
import type { TestTools } from "@/lib/contract/debugging";
import type { SourceFiles, Stop, TestReport } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";

/** The tests of a partial run: one test, or the visible tests of one stage. */
export interface Selection {
  readonly title: Text;
  readonly tests: readonly string[];
  /**
   * - `hidden`: hidden tests
   * - `scratch`: the student's copy of the one test
   * - `mixed`: the finished files, together with the reference's other files
   */
  readonly kind?: "hidden" | "scratch" | "mixed" | undefined;
  readonly seed?: number | undefined;
  /** By default, the workspace's own. */
  readonly tools?: TestTools | undefined;
}

/** A run's results and its input, from which any of the failures can be reproduced. */
export interface ShownRun {
  readonly files: SourceFiles;
  readonly seed: number;
  readonly tests: readonly TestReport[];
  readonly stop?: Stop | undefined;
  /** The tools that made the run, unless they are the workspace's own. */
  readonly tools?: TestTools | undefined;
}

export interface DebugTools {
  /** The run whose results are on screen. */
  readonly shown: ShownRun | undefined;
  /** Set if the report on screen comes from a partial run. */
  readonly partial: Selection | undefined;
  runOnly(selection: Selection, options?: { readonly debug: boolean }): void;
}

export const DebugContext = createContext<DebugTools | null>(null);

export function useDebugTools(): DebugTools {
  const tools = use(DebugContext);
  if (!tools) throw new Error("useDebugTools must be called inside <ResultsPane>.");
  return tools;
}
