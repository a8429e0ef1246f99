import type { ReactNode } from "react";
import { hasBug, type Mission } from "@/lib/contract/mission";
import { longestReplay } from "@/lib/contract/recording";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { AttemptList } from "../attempts/attempt-list";
import { Stopped } from "../attempts/notices";
import { attemptWords } from "../attempts/words";
import { ClusterPanel } from "../console/cluster-panel";
import shared from "../common/console.module.css";
import { FilesPanel } from "../console/files-panel";
import { Goals } from "../console/goals";
import { ConsoleLayout } from "../console/layout";
import { MissionPanel } from "../mission-page/mission-panel";
import type { ClusterServices } from "../store/services";
import type { PanelProps } from "../store/store";
import { Toolbar } from "../console/toolbar";
import { consoleWords } from "../common/words";
import { Finish } from "../mission-page/incident/finish";
import type { SourceServices } from "../source/services";
import { SourcePanel } from "../source/source-panel";
import { WithheldNotice } from "../source/withheld-notice";
import { AdviceNotice, RunNotices } from "../timeline/notices";
import { Timeline } from "../timeline/timeline";
import { timelineWords } from "../timeline/words";
import styles from "./assigned.module.css";
import { AttemptResultNotice, SaveProblems } from "./notices";
import type { SaveState, AttemptAutosave } from "./attempt-autosave";
import { useAssignedAttempt } from "./use-assigned-attempt";
import { assignedWords } from "./words";

export interface AssignedProps {
  readonly locale: Locale;
  readonly mission: Mission;
  /** The link to the class. */
  readonly back: { readonly href: string; readonly label: string };
  /** The next step, once the server has verified the fix. */
  readonly afterPass?: ReactNode;
  /** The button with which the student asks their class's staff. */
  readonly ask?: ReactNode;
  /** The staff's notes on the assignment. */
  readonly notes?: ReactNode;
  /** Whether a class withheld the mission's solution when the page was loaded. */
  readonly isWithheld?: boolean;
  readonly services: ClusterServices;
  readonly source: SourceServices;
}

interface Props extends AssignedProps {
  readonly autosave: AttemptAutosave;
  readonly saveState: SaveState;
}

/** The cluster of an assigned mission. */
export function AssignedConsole(props: Props) {
  const { locale, mission, back, source, autosave, saveState } = props;
  const words = assignedWords[locale];
  const assigned = useAssignedAttempt({ ...props, isExam: false });
  const { linked, store, state, attempt, panel, isIdle, isUsedUp, skips } = assigned;
  const saveProblems = <SaveProblems saveState={saveState} locale={locale} isOver={false} />;
  const title = mission.title[locale];
  const list = <AttemptList repository={autosave} open={attempt.open} locale={locale} isAssigned />;

  if (attempt.stop) {
    return (
      <Stopped attempt={attempt} title={title} locale={locale}>
        {list}
      </Stopped>
    );
  }
  if (!state.variant) {
    return (
      <div className={styles.waiting}>
        <h1>{title}</h1>
        <p role="status">{words.loading}</p>
        {saveProblems}
      </div>
    );
  }
  if (isUsedUp) {
    return (
      <div className={styles.waiting}>
        <Link href={back.href}>{back.label}</Link>
        <h1>{title}</h1>
        <Notice tone="warn" role="alert">
          {words.usedUp(longestReplay)}
        </Notice>
        <Button kind="primary" onClick={() => store.boot(state.bootConfig)}>
          {consoleWords[locale].missions.again}
        </Button>
        {list}
      </div>
    );
  }

  return (
    <ConsoleLayout
      {...panel}
      title={title}
      links={
        <>
          <Link href={back.href}>{back.label}</Link>
          {props.ask}
        </>
      }
      toolbar={
        <Toolbar {...panel} skips={skips}>
          {list}
        </Toolbar>
      }
      tabs={{
        mission: (
          <MissionPanel
            key={state.visit}
            {...panel}
            advice={<AdviceNotice {...panel} />}
            mission={linked}
            variant={state.variant}
          >
            <p className={styles.note}>{words.intro}</p>
            {props.notes}
          </MissionPanel>
        ),
        cluster: <ClusterPanel {...panel} canSwitchParts={false} />,
        files: <FilesPanel {...panel} />,
        source: hasBug(mission) && <SourcePanel key={state.visit} {...panel} source={source} />,
      }}
      status={
        <Status {...panel} saveState={saveState} isIdle={isIdle} afterPass={props.afterPass} />
      }
      timeline={<Timeline {...panel} canShare={false} />}
      notice={
        <>
          <RunNotices {...panel} />
          {saveProblems}
          <WithheldNotice {...panel} mission={linked} />
          {state.failure && <Notice tone="info">{words.stopped}</Notice>}
        </>
      }
    />
  );
}

/** The goals, and what the server says about the student's work. */
function Status({
  state,
  locale,
  saveState,
  isIdle,
  afterPass,
}: PanelProps & Pick<Props, "saveState" | "afterPass"> & { readonly isIdle: boolean }) {
  const words = assignedWords[locale];
  const { failed } = consoleWords[locale].missions;
  const verdict = state.status?.grade?.verdict;
  const { outcome = "unfinished", runs = {} } = saveState.standing ?? {};
  return (
    <div className={shared.status} data-verdict={verdict}>
      <div role="status">
        {verdict === "passed" &&
          (state.isCopy ? (
            <StatusMark status="passed">{timelineWords[locale].passed}</StatusMark>
          ) : (
            <Finish state={state} locale={locale} />
          ))}
      </div>
      <Goals state={state} locale={locale} />
      <div role="status" className={styles.status}>
        {verdict === "failed" && <StatusMark status="failed">{failed}</StatusMark>}
        {outcome !== "unfinished" ? (
          <AttemptResultNotice outcome={outcome} locale={locale} />
        ) : runs[saveState.run?.key ?? ""] === "failed" ? (
          <StatusMark status="failed">{words.refuted}</StatusMark>
        ) : (
          isIdle &&
          verdict === "open" && <span className={styles.note}>{attemptWords[locale].idle}</span>
        )}
        {outcome === "passed" && afterPass}
      </div>
    </div>
  );
}
