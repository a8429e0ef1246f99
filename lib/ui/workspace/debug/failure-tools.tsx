"use client";
import type { ReactNode } from "react";
import type { TestTitle } from "@/lib/contract/lab";
import type { TestReport } from "@/lib/contract/report";
import { Button } from "@/lib/ui/primitives/button";
import { useWorkspace } from "../context";
import type { DockView } from "../dock/use-dock";
import { SeeValues } from "../values/see-values";
import { useWords } from "../words";
import { useDebugTools } from "./context";
import styles from "./debug.module.css";
import { HiddenCase } from "./hidden-case";
import { MoreHelp } from "./more-help";
import { expectsTrace } from "./repeated-failure";

interface Props {
  readonly test: TestTitle;
  readonly result: TestReport;
}

/** One row of ways to look into a test's result. The less common ones are in a menu. */
export function FailureTools({ test, result }: Props): ReactNode {
  const t = useWords();
  const { dock, lab, help } = useWorkspace();
  const { shown, partial } = useDebugTools();
  const more = (
    <>
      {result.failure && help?.renderTool(result)}
      <MoreHelp test={test} result={result} />
    </>
  );
  if (result.hidden) return <HiddenCase test={test}>{more}</HiddenCase>;

  const renderView = (view: Exclude<DockView, "values">): ReactNode =>
    shown && (
      <Button size="small" onClick={() => dock.open({ view, test: test.id, run: shown })}>
        {t.dock[view]}
      </Button>
    );
  const hasTrace = result.failure ? expectsTrace(result, shown?.tests ?? []) : result.trace;
  return (
    <div className={styles.tools}>
      <SeeValues test={test.id} />
      {hasTrace && renderView("trace")}
      {!lab.isBreakIt && partial?.kind !== "scratch" && renderView("source")}
      {more}
    </div>
  );
}
