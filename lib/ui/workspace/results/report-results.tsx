"use client";
import { ChevronRight } from "lucide";
import { Fragment, type ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { useWorkspace } from "../context";
import type { Effect } from "../experiment/effect";
import { ExperimentResult } from "../experiment/under-way";
import { useWords } from "../words";
import { Group } from "./group";
import styles from "./results.module.css";
import { ShowOutput } from "./show-output";
import { layOutStages } from "./stage-layout";
import { StopNotice } from "./stop-notice";
import { featureFailure, type GroupView, type ShownRun, viewReport } from "./view";

/** Shows a report: its notices, such as why it ended early, and each stage with its tests. */
export function ReportResults({
  run,
  onServer,
  effect,
  hiddenNote,
}: {
  readonly run: ShownRun;
  readonly onServer: boolean;
  /** The effect of the experiment that is under way, if any. */
  readonly effect: Effect | undefined;
  readonly hiddenNote: ReactNode;
}): ReactNode {
  const t = useWords().results;
  const stage = useWords().stage;
  const { lab } = useWorkspace();
  const { report } = run;
  const featured = effect?.kind === "shown" ? effect.test.id : undefined;
  const view = featureFailure(viewReport(lab, run), featured);
  const { listed, folded } = layOutStages(view, { onServer, inExperiment: effect !== undefined });
  const renderStage = (group: GroupView): ReactNode => (
    <Fragment key={group.id}>
      <Group group={group} openId={view.firstFailure?.id} onServer={onServer} />
      {!onServer && !effect && group.id === lab.milestone?.stage && group !== listed.at(-1) && (
        <p className={styles.further}>{stage.further}</p>
      )}
    </Fragment>
  );
  const stopNotice = view.stop && (
    <StopNotice
      stop={view.stop}
      seed={report.seed}
      engine={report.engine}
      hasFinishedStages={!onServer && run.before.length > 0}
    />
  );

  return (
    <>
      {effect && <ExperimentResult effect={effect} />}
      {view.leadsWithStop && stopNotice}
      {!effect && view.groups.some(({ failsNewTests }) => failsNewTests) && (
        <Notice tone="info" title={t.labUpdated}>
          {t.labUpdatedHelp}
        </Notice>
      )}
      {!view.firstFailure && hiddenNote}
      {!view.firstFailure && !view.stop && <ShowOutput groups={view.groups} />}
      {report.tests.length > 0 && listed.map(renderStage)}
      {!view.leadsWithStop && stopNotice}
      {report.tests.length > 0 && folded.length > 0 && (
        <details className={styles.folded}>
          <summary className={styles.groupHead}>
            {fill(effect ? t.otherStages : t.laterStages, { count: folded.length })}
            <Icon of={ChevronRight} size={16} className={styles.chevron} />
          </summary>
          {folded.map(renderStage)}
        </details>
      )}
      {view.firstFailure && hiddenNote}
    </>
  );
}
