"use client";
import { ArrowLeft, Bug, Play, Square } from "lucide";
import { type ReactNode, useEffect, useRef } from "react";
import { hasDebuggerStatement } from "@/lib/contract/debugging";
import { sameFiles } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useFiles, useWorkspace } from "../context";
import { useWords } from "../words";
import results from "../results/results.module.css";
import { StopNotice } from "../results/stop-notice";
import { TestItem } from "../results/test-item";
import { useDeveloperToolsKey } from "../use-keyboard";
import styles from "./debug.module.css";
import type { PartialRun, PartialRunControl } from "./use-partial-run";

/** The results of one test or one stage, with the buttons to run it again. */
export function PartialResults({
  run,
  control,
}: {
  readonly run: PartialRun;
  readonly control: PartialRunControl;
}): ReactNode {
  const t = useWords();
  const { lab, say, files } = useWorkspace();
  const toolsKey = useDeveloperToolsKey();
  const isStale = !sameFiles(run.files, useFiles(files));
  const { selection, report } = run;
  const tests = lab.tests.flatMap((test) => {
    const result = report?.tests.find(({ id }) => id === test.id);
    return result && selection.tests.includes(test.id)
      ? [{ ...test, status: result.status, result }]
      : [];
  });
  const passed = tests.filter(({ status }) => status === "passed").length;
  const firstFailure = tests.find(({ status }) => status === "failed");

  // The button that started the run is gone.
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [selection]);

  function back(): void {
    control.close();
    document.getElementById("workspace-results")?.focus();
  }

  return (
    <div className={styles.partial} data-partial-run>
      <div className={styles.partialHead}>
        <Button size="small" kind="quiet" onClick={back}>
          <Icon of={ArrowLeft} /> {t.debug.back}
        </Button>
        <h3 ref={heading} tabIndex={-1}>
          {say(selection.title)}
        </h3>
        <div className={styles.actions}>
          <Button size="small" onClick={() => (report ? control.start(selection) : control.stop())}>
            <Icon of={report ? Play : Square} /> {report ? t.debug.again : t.debug.stop}
          </Button>
          <Button size="small" onClick={() => control.start(selection, { debug: true })}>
            <Icon of={Bug} /> {t.debug.debug}
          </Button>
        </div>
      </div>
      {run.debug && (
        <Notice tone="info" title={t.debug.howTitle}>
          <ol className={styles.steps}>
            <li>{fill(t.debug.howOpen, { keys: toolsKey })}</li>
            <li>{t.debug.howPause}</li>
            <li>{t.debug.howBreak}</li>
          </ol>
        </Notice>
      )}
      <div className={styles.partialStatus}>
        <div role="status">
          {!report ? (
            <StatusMark status="running">
              {run.debug || hasDebuggerStatement(run.files) ? t.debug.mayBePaused : t.run.running}
            </StatusMark>
          ) : isStale ? (
            <StatusMark status="warning">{t.results.stale}</StatusMark>
          ) : (
            !report.stop && (
              <strong>{fill(t.results.progress, { passed, total: tests.length })}</strong>
            )
          )}
        </div>
        <p className={results.quiet}>{t.debug.notRecorded}</p>
      </div>
      {report?.stop && (
        <StopNotice
          stop={report.stop}
          seed={report.seed}
          engine={report.engine}
          hasFinishedStages={false}
        />
      )}
      {tests.length > 0 && (
        <ul className={results.tests}>
          {tests.map((test) => (
            <TestItem
              key={test.id}
              test={test}
              open={test === firstFailure || tests.length === 1}
            />
          ))}
        </ul>
      )}
    </div>
  );
}
