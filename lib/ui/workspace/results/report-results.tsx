"use client";
import { useTranslations } from "next-intl";
import { Fragment } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { Notice } from "@/lib/ui/primitives/notice";
import { useWorkspace } from "../context";
import type { Effect } from "../experiment/effect";
import { ExperimentResult } from "../experiment/under-way";
import { Group } from "./group";
import { Passed } from "./passed";
import styles from "./results.module.css";
import { ShowOutput } from "./show-output";
import { StageFinished } from "./stage-finished";
import { StopNotice } from "./stop-notice";
import { SubmitNotice } from "./submit-stages";
import { featureFailure, putFailureFirst, type ShownRun, viewReport } from "./view";

/** Shows a report: its notices, such as why it ended early, and each stage with its tests. */
export function ReportResults({
  run,
  onServer,
  effect,
}: {
  readonly run: ShownRun;
  readonly onServer: boolean;
  /** The effect of the experiment that is under way, if any. */
  readonly effect: Effect | undefined;
}) {
  const t = useTranslations("workspace.results");
  const stage = useTranslations("workspace.stage");
  const { lab, stages, assignments, run: runControl } = useWorkspace();
  const { report } = run;
  const featured = effect?.kind === "shown" ? effect.test.id : undefined;
  const view = featureFailure(viewReport(lab, run), featured);
  const allPass = report.verdict === "passed" && !onServer;
  const announcesStage =
    runControl.isFresh && !onServer && !stages.rejected.includes(view.finished?.id ?? "");
  // After an update, the added stage is the next step, and not the next lesson.
  const lacksStage = onServer && stages.grade?.passing.length !== lab.groups.length;
  const showsPass = report.verdict === "passed" && stages.rejected.length === 0 && !lacksStage;
  const finished = announcesStage ? view.finished : undefined;
  // While a stage of the assignment fails, that failure comes first.
  const { toSubmit } = stages;
  const isGoalReady =
    toSubmit !== undefined && toSubmit.stages.length === toSubmit.goal.stages.length;
  const groups = onServer || featured ? putFailureFirst(view) : view.groups;

  return (
    <>
      {effect && <ExperimentResult effect={effect} />}
      {isGoalReady && !finished && <SubmitNotice />}
      {view.stop && (
        <StopNotice
          stop={view.stop}
          seed={report.seed}
          engine={report.engine}
          hasFinishedStages={!onServer && run.before.length > 0}
        />
      )}
      {view.groups.some(({ failsNewTests }) => failsNewTests) && (
        <Notice tone="info" title={t("labUpdated")}>
          {t("labUpdatedHelp")}
        </Notice>
      )}
      {!view.firstFailure && !view.stop && <ShowOutput groups={groups} />}
      {showsPass && <Passed onServer={onServer} />}
      {finished && <StageFinished {...finished} />}
      {report.tests.length > 0 &&
        groups.map((group) => (
          <Fragment key={group.id}>
            <Group group={group} openId={view.firstFailure?.id} onServer={onServer} />
            {!onServer && !featured && group.id === lab.milestone?.stage && (
              <p className={styles.further}>{stage("further")}</p>
            )}
          </Fragment>
        ))}
      {!onServer && view.elsewhere > 0 && (
        <p className={styles.quiet}>{t("hiddenMore", { count: view.elsewhere })}</p>
      )}
      {!onServer && !allPass && !isStaticSite() && !assignments && (
        <p className={styles.quiet}>{t("runOrSubmit")}</p>
      )}
    </>
  );
}
