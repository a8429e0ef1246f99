"use client";
import type { ReactNode } from "react";
import type { CodeLine } from "@/lib/contract/coverage";
import { LineValues } from "@/lib/ui/values/line-values";
import { useWorkspace } from "../context";
import { listProbedFiles, useCurrentInspector } from "./use-line-marks";
import { useValueWords } from "./use-value-words";

/** The picked line's values in the docked test. */
export function DockedValues(): ReactNode {
  const { values, lab, run, openFile, columnOf, showPane } = useWorkspace();
  const words = useValueWords();
  const isStale = useCurrentInspector() === undefined;
  if (!values.isShown || !values.inspector) return null;
  const coversCode = columnOf("dock") === columnOf("editor");

  function pickAndReveal({ file, line }: CodeLine): void {
    values.pick({ file, line });
    if (!isStale) openFile(file, { file, line, column: 1 });
  }
  return (
    <LineValues
      inspector={values.inspector}
      paths={listProbedFiles(lab)}
      picked={values.picked}
      onPick={pickAndReveal}
      isStale={isStale}
      onRun={() => run.start()}
      onShowCode={coversCode ? () => showPane("editor") : undefined}
      words={words}
    />
  );
}
