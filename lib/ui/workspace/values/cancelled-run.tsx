"use client";
import type { ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import { findStoppedTest, mayHavePrinted } from "@/lib/ui/values/inspected-test";
import { useWorkspace } from "../context";
import { DebugContext, useDebugTools } from "../debug/context";
import { useWords } from "../words";
import styles from "../results/results.module.css";
import { TestConsole } from "./test-console";

/** The console of the test during which the student pressed Stop. */
export function CancelledRun(): ReactNode {
  const t = useWords().results;
  const { lab, run, say } = useWorkspace();
  const tools = useDebugTools();
  if (run.state.phase !== "cancelled" || !run.state.unfinished) return null;
  const { files, report } = run.state.unfinished;
  const shown = { ...report, files };
  const result = findStoppedTest(report);
  const test = lab.tests.find(({ id }) => id === result?.id);
  if (!result || !test || !mayHavePrinted({ ...shown, result })) return null;
  return (
    <div className={styles.stop} data-tone="plain" data-kind="stopped">
      <p>{fill(t.cancelledIn, { title: say(test.title) })}</p>
      <DebugContext value={{ ...tools, shown }}>
        <TestConsole result={result} />
      </DebugContext>
    </div>
  );
}
