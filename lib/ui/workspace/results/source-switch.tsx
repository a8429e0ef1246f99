"use client";
import { ToggleGroup } from "@base-ui/react/toggle-group";
import { Toggle } from "@base-ui/react/toggle";
import { useTranslations } from "next-intl";
import { useState } from "react";
import { sameFiles } from "@/lib/contract/report";
import type { FinishedRun } from "@/lib/contract/work";
import { useWorkspace } from "../context";
import { isOverruled } from "../editor-stages";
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
  here: FinishedRun | undefined,
  server: FinishedRun | undefined,
): Choice {
  const { files, isAtOpenProblem } = useWorkspace();
  const [seen, setSeen] = useState({ here: here?.report, server: server?.report });
  const [value, choose] = useState<ReportSource>(server && !here ? "server" : "here");
  if (seen.here !== here?.report || seen.server !== server?.report) {
    setSeen({ here: here?.report, server: server?.report });
    const isCurrent = (run: FinishedRun | undefined): boolean =>
      run !== undefined && sameFiles(run.files, files.get());
    const showsServer =
      isCurrent(here) === isCurrent(server) ? seen.server !== server?.report : isCurrent(server);
    const overrules = here && server && !isAtOpenProblem && isOverruled(here, server);
    choose((showsServer || overrules) && server ? "server" : "here");
  }
  return { value: value === "server" && !server ? "here" : value, choose };
}

export function SourceSwitch({ value, choose }: Choice) {
  const t = useTranslations("workspace.results");
  return (
    <ToggleGroup
      aria-label={t("source")}
      className={styles.switch}
      value={[value]}
      onValueChange={([next]) => next && choose(next as ReportSource)}
    >
      <Toggle value="here" className={styles.switchItem}>
        {t("showHere")}
      </Toggle>
      <Toggle value="server" className={styles.switchItem}>
        {t("showServer")}
      </Toggle>
    </ToggleGroup>
  );
}
