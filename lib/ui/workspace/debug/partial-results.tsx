"use client";
import { ArrowLeft, Bug, Play, Square } from "lucide";
import { type ReactNode, useEffect, useRef } from "react";
import { hasDebuggerStatement } from "@/lib/contract/debugging";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useHasText, useWorkspace } from "../context";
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
  const { lab, say, files, editorFiles } = useWorkspace();
  const toolsKey = useDeveloperToolsKey();
  const { selection, report } = run;
  const { kind } = selection;
  const isStale = !useHasText(kind === "scratch" ? editorFiles : files, run.files);
  const tests = lab.tests.flatMap((test) => {
    const result = report?.tests.find(({ id }) => id === test.id);
    return result && selection.tests.includes(test.id)
      ? [{ ...test, hidden: result.hidden, status: result.status, result }]
      : [];
  });
  const passed = tests.filter(({ status }) => status === "passed").length;
  const firstFailure = tests.find(({ status }) => status === "failed");

  // The button that started the run is gone. A scratch test starts from the editor, which keeps the focus.
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (selection.kind !== "scratch") heading.current?.focus();
  }, [selection]);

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
          {run.debug && (
            <Button size="small" onClick={() => control.start(selection, { debug: true })}>
              <Icon of={Bug} /> {t.debug.debug}
            </Button>
          )}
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
        <p className={results.quiet}>{kind ? t.debug.kinds[kind] : t.debug.notRecorded}</p>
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
