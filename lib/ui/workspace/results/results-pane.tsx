"use client";
import { listJudgedStages } from "@/lib/contract/goal-verdict";
import { listVisiblyPassedStages } from "@/lib/contract/report-stages";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import { classNames } from "@/lib/ui/primitives/class-names";
import { useWorkspace } from "../context";
import { DebugContext } from "../debug/context";
import { HiddenTestsNote } from "../debug/hidden-case";
import { PartialResults } from "../debug/partial-results";
import { Preview } from "../debug/preview";
import { useToolsValue } from "../debug/use-tools-value";
import { useEffectOfRun } from "../experiment/use-effect-of-run";
import { lastRun } from "../run-state";
import { StageMenu } from "../stage-menu";
import { findSuccess } from "../success/success";
import { SuccessCard } from "../success/success-card";
import { CancelledRun } from "../values/cancelled-run";
import { useWords } from "../words";
import { EmptyResults } from "./empty-results";
import { OpenProblem } from "./open-problem";
import { Progress } from "./progress";
import { RejectionNotice } from "./rejection-notice";
import { ReportResults } from "./report-results";
import styles from "./results.module.css";
import head from "./results-head.module.css";
import { RunBar } from "./run-bar";
import { SourceSwitch, useReportSource } from "./source-switch";
import { SubmissionNotice } from "./submission-notice";
import { useNewsInView } from "./use-news-in-view";
import { useSpokenNews } from "./use-spoken-news";
import { type ShownRun, viewReport } from "./view";

/** Shows the results of the newest run, from this browser or from the server. */
export function ResultsPane() {
  const t = useWords();
  const { lab, run, partial, submission, stages, isAtOpenProblem, say, columnOf, copy } =
    useWorkspace();
  const { grade, rejected } = stages;

  const stored = submission.state.phase === "stored" ? submission.state : undefined;
  const browserRun = lastRun(run.state);
  // An earlier submission's report is shown only while it rejects the current code.
  const serverRun: ShownRun | undefined =
    grade && (grade.submission === stored?.submission || rejected.length > 0)
      ? {
          report: grade.submission.report,
          files: grade.files,
          // No stage is news here, and a hidden test that fails in one of these is a real failure.
          before: listVisiblyPassedStages(grade.submission.report),
          outdated: grade.outdated,
          isGrade: true,
          judged: listJudgedStages(grade.verdict),
          passedEarlier: stages.status.done,
        }
      : undefined;

  const source = useReportSource(browserRun, serverRun);
  const onServer = source.value === "server";
  const shown = onServer ? serverRun : browserRun;
  const reportKey = shown && `${source.value} ${shown.report.seed} ${shown.report.traceHash}`;
  const view = shown && viewReport(lab, shown);
  const effect = useEffectOfRun(shown, view);
  const isFirstRun = !shown && run.state.phase === "running";

  const success =
    effect || isFirstRun || copy
      ? undefined
      : findSuccess({
          stageCount: lab.groups.length,
          stages,
          shown: shown && { verdict: shown.report.verdict, finished: view?.finished, onServer },
          isFresh: run.isFresh,
        });
  useSpokenNews(success, view);

  // The server's verdict and a leading stop are at the top, so the pane stays there.
  const opensAtFailure =
    view !== undefined &&
    !onServer &&
    !isAtOpenProblem &&
    !view.leadsWithStop &&
    !effect &&
    run.state.phase === "reported";

  const tools = useToolsValue(partial, shown, view?.stop);
  const partialFailure = partial.current?.debug
    ? undefined
    : partial.current?.report?.tests.find(({ status }) => status === "failed");
  const newestResult =
    partial.current ?? (run.state.phase === "running" ? undefined : shown?.report);
  const failureToShow =
    opensAtFailure && !partial.current ? view.firstFailure?.id : partialFailure?.id;
  const scroll = useNewsInView(newestResult, failureToShow);

  // The results cover the task, so they have its bar of stages. Each stage's heading has its count.
  const showsStages =
    columnOf("results") === "instructions" &&
    lab.groups.length > 1 &&
    !partial.current &&
    !onServer;
  const hiddenNote = view && !onServer && !effect && view.elsewhere > 0 && (
    <HiddenTestsNote view={view} />
  );
  // The card of a whole lab fills the pane, and would hide the note.
  const isNoteInCard = success?.kind === "lab";
  const openProblem = <OpenProblem report={shown?.report} onServer={onServer} />;

  return (
    <section
      aria-labelledby="results-title"
      id="workspace-results"
      tabIndex={-1}
      translate="no"
      className={classNames("notranslate", styles.results)}
    >
      <h2 id="results-title" className={head.title}>
        {t.pane.results}
      </h2>
      <header className={head.head}>
        {showsStages && <StageMenu />}
        {!partial.current && shown && !effect && <Progress run={shown} isHidden={showsStages} />}
        {browserRun && serverRun && <SourceSwitch {...source} />}
        {!partial.current && <RunBar shownFiles={shown?.files} />}
      </header>
      <div ref={scroll} className={styles.scroll}>
        <DebugContext value={tools}>
          {partial.current ? (
            <PartialResults run={partial.current} control={partial} />
          ) : (
            <>
              <CancelledRun />
              <Preview />
              <SubmissionNotice here={browserRun} tellsSuccess={!success && !effect} />
              {stages.status.hasPassedSeparately && rejected.length === 0 && (
                <p className={styles.quiet}>
                  {say({ en: separateRuns.en.run, zh: separateRuns.zh.run })}
                </p>
              )}
              {isAtOpenProblem && openProblem}
              {success && <SuccessCard success={success} hiddenNote={isNoteInCard && hiddenNote} />}
              <RejectionNotice isShown={!view?.firstFailure && !effect} />
              {shown && (
                <ReportResults
                  key={reportKey}
                  run={shown}
                  onServer={onServer}
                  effect={effect}
                  hiddenNote={!isNoteInCard && hiddenNote}
                />
              )}
              {!shown && !isFirstRun && <EmptyResults />}
              {!isAtOpenProblem && openProblem}
            </>
          )}
        </DebugContext>
      </div>
    </section>
  );
}
