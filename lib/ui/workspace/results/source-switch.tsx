"use client";
import { ToggleGroup } from "@base-ui/react/toggle-group";
import { Toggle } from "@base-ui/react/toggle";
import { useState } from "react";
import type { FinishedRun } from "@/lib/contract/work";
import { useHasText, useWorkspace } from "../context";
import { isOverruled } from "../editor-stages";
import { useWords } from "../words";
import styles from "./results-head.module.css";

export type ReportSource = "here" | "server";

interface Choice {
  readonly value: ReportSource;
  readonly choose: (source: ReportSource) => void;
}

/**
 * Which report is shown, until the reader chooses: the newest to arrive, unless only the other one
 * is about the code in the editor. After a reload, both arrive in any order. Where they disagree
 * about the same code, the server's is shown.
 */
export function useReportSource(
  browserRun: FinishedRun | undefined,
  serverRun: FinishedRun | undefined,
): Choice {
  const { files, isAtOpenProblem } = useWorkspace();
  // Code that was submitted from a terminal may reach the editor after both reports.
  const hasServerCode = useHasText(files, serverRun?.files ?? {});
  const hasBrowserCode = useHasText(files, browserRun?.files ?? {});
  const isServerOnly = hasServerCode && !hasBrowserCode;
  const latest = { here: browserRun?.report, server: serverRun?.report, isServerOnly };
  const [seen, setSeen] = useState(latest);
  const [value, choose] = useState<ReportSource>(serverRun && !browserRun ? "server" : "here");
  const isNews = seen.here !== latest.here || seen.server !== latest.server;
  if (isNews || (isServerOnly && !seen.isServerOnly)) {
    setSeen(latest);
    const showsServer =
      hasBrowserCode === hasServerCode ? seen.server !== latest.server : hasServerCode;
    const overrules =
      browserRun && serverRun && !isAtOpenProblem && isOverruled(browserRun, serverRun);
    choose((showsServer || overrules) && serverRun ? "server" : "here");
  }
  return { value: value === "server" && !serverRun ? "here" : value, choose };
}

export function SourceSwitch({ value, choose }: Choice) {
  const t = useWords().results;
  return (
    <ToggleGroup
      aria-label={t.source}
      className={styles.switch}
      value={[value]}
      onValueChange={([next]) => next && choose(next as ReportSource)}
    >
      <Toggle value="here" className={styles.switchItem}>
        {t.showHere}
      </Toggle>
      <Toggle value="server" className={styles.switchItem}>
        {t.showServer}
      </Toggle>
    </ToggleGroup>
  );
}
