"use client";
import type { ReactNode } from "react";
import type { CodeLine } from "@/lib/contract/coverage";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { LineValues } from "@/lib/ui/values/line-values";
import type { InspectedTest } from "@/lib/ui/values/test-inspector";
import { useWorkspace } from "../context";
import { useGradingWords } from "../words";
import styles from "../dock/dock.module.css";
import { FailureStatement } from "../results/failure-statement";
import { listProbedFiles, useCurrentInspector } from "./use-line-marks";
import { useValueWords } from "./use-value-words";

/** The picked line's values in the docked test, below what the test saw. */
export function DockedValues(): ReactNode {
  const { values, lab, run, partial, openFile, columnOf, showPane } = useWorkspace();
  const words = useValueWords();
  const isStale = useCurrentInspector() === undefined;
  if (!values.isShown || !values.inspector) return null;
  const selection = partial.current?.selection;
  const coversCode = columnOf("dock") === columnOf("editor");

  function pickAndReveal({ file, line }: CodeLine): void {
    values.pick({ file, line });
    if (!isStale) openFile(file, { file, line, column: 1 });
  }
  return (
    <div className={styles.values}>
      <Verdict test={values.inspector.test} />
      <LineValues
        inspector={values.inspector}
        paths={listProbedFiles(lab)}
        picked={values.picked}
        onPick={pickAndReveal}
        isStale={isStale}
        onRun={() => (selection?.kind ? partial.start(selection) : run.start())}
        onShowCode={coversCode ? () => showPane("editor") : undefined}
        words={words}
      />
    </div>
  );
}

/** Why a test failed or was stopped. A long failure scrolls, to leave room for the values. */
function Verdict({ test: { result, stop } }: { readonly test: InspectedTest }): ReactNode {
  const words = useGradingWords();
  const { failure, status } = result;
  if (status === "not-run" && stop)
    return <p className={styles.note}>{words.stop[stop.code].title}</p>;
  if (!failure) return null;
  return (
    <Scrollable label={words.failure[failure.code].title} className={styles.failure}>
      <FailureStatement result={result} failure={failure} />
    </Scrollable>
  );
}
