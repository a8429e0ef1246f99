import { Activity, useEffect, useState, useSyncExternalStore } from "react";
import { hasBug, type Mission } from "@/lib/contract/mission";
import { longestReplay } from "@/lib/contract/recording";
import type { Locale } from "@/lib/i18n/locales";
import { Boundary } from "@/lib/ui/loading/boundary";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { AttemptAutosave } from "../assigned/attempt-autosave";
import { useAssignedAttempt } from "../assigned/use-assigned-attempt";
import { assignedWords } from "../assigned/words";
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
import { RunNotices } from "../timeline/notices";
import styles from "./exam.module.css";
import { examWords } from "./words";

interface Props {
  readonly locale: Locale;
  readonly title: string;
  readonly points: number;
  readonly mission: Mission;
  readonly autosave: AttemptAutosave;
  readonly services: ClusterServices;
  readonly source: SourceServices;
  /** A hidden task keeps its cluster, paused, and any text that the student was typing. */
  readonly isShown: boolean;
  /** Absent in the last task. */
  readonly onNext: (() => void) | undefined;
}

/** A mission in an exam. Only an exam of a single mission says which mission it is. */
export function MissionTask(props: Props) {
  const { locale, title, points, mission, autosave, isShown, onNext } = props;
  const words = examWords[locale];
  const missionWords = assignedWords[locale];
  const [taskServices] = useState(() => ({
    // A mark in the student's progress would name the mission.
    services: { ...props.services, missionPassed: (): void => {} },
    source: { ...props.source, scope: autosave.owner },
  }));
  const saveState = useSyncExternalStore(autosave.subscribe, autosave.state, autosave.state);
  const options = { ...taskServices, locale, mission, autosave, saveState, isExam: true };
  const { linked, store, state, attempt, panel, isIdle, isUsedUp, skips } =
    useAssignedAttempt(options);

  useEffect(() => {
    if (isShown) return;
    const { isPaused } = store.state();
    store.setPace({ isPaused: true });
    return () => store.setPace({ isPaused });
  }, [store, isShown]);

  const whatCounts = state.variant?.asksDiagnosis ? words.attempts : words.bestAttempt;
  const attemptList = (
    <AttemptList repository={autosave} open={attempt.open} locale={locale} isAssigned />
  );

  function renderTask() {
    if (attempt.stop) {
      return (
        <Stopped attempt={attempt} title={title} locale={locale}>
          {attemptList}
        </Stopped>
      );
    }
    if (!state.variant) {
      return (
        <div className={styles.question}>
          <h1>{title}</h1>
          <p role="status">{saveState.refusal?.message ?? missionWords.loading}</p>
        </div>
      );
    }

    if (isUsedUp) {
      return (
        <div className={styles.question}>
          <h1>{title}</h1>
          <Notice tone="warn" role="alert">
            {missionWords.usedUp(longestReplay)} {whatCounts}
          </Notice>
          <div className={styles.row}>
            <Button kind="primary" onClick={() => store.boot(state.bootConfig)}>
              {consoleWords[locale].missions.again}
            </Button>
            {attemptList}
          </div>
        </div>
      );
    }

    return (
      <ConsoleLayout
        {...panel}
        title={title}
        links={<span className={styles.note}>{words.points(points)}</span>}
        toolbar={
          <Toolbar {...panel} skips={skips}>
            {attemptList}
          </Toolbar>
        }
        tabs={{
          mission: (
            <MissionPanel
              key={state.visit}
              {...panel}
              mission={linked}
              variant={state.variant}
              isExam
            >
              <p className={styles.note}>{words.worth(points, whatCounts)}</p>
            </MissionPanel>
          ),
          cluster: <ClusterPanel {...panel} canSwitchParts={false} />,
          files: <FilesPanel {...panel} />,
          source: hasBug(mission) && (
            <SourcePanel key={state.visit} {...panel} source={taskServices.source} />
          ),
        }}
        status={<Status {...panel} isIdle={isIdle} onNext={saveState.run?.isFinished && onNext} />}
        notice={
          <>
            <RunNotices {...panel} />
            {/* A reload would do the same, but needs a connection. */}
            {state.failure && (
              <div className={styles.row}>
                <Button size="small" onClick={() => attempt.open("own")}>
                  {words.resume}
                </Button>
              </div>
            )}
          </>
        }
      />
    );
  }

  return (
    <Activity mode={isShown ? "visible" : "hidden"}>
      <Boundary>{renderTask()}</Boundary>
    </Activity>
  );
}

interface StatusProps extends PanelProps {
  readonly isIdle: boolean;
  /** Only once this task is done. */
  readonly onNext: (() => void) | false | undefined;
}

/** The goals, and how the attempt has ended. */
function Status({ state, locale, isIdle, onNext }: StatusProps) {
  const verdict = state.status?.grade?.verdict;
  return (
    <div className={shared.status} data-verdict={verdict}>
      <div className={shared.outcome}>
        <div role="status">
          {verdict === "passed" && <Finish state={state} locale={locale} />}
          {verdict === "failed" && (
            <StatusMark status="failed">{consoleWords[locale].missions.failed}</StatusMark>
          )}
          {isIdle && verdict === "open" && (
            <span className={shared.note}>{attemptWords[locale].idle}</span>
          )}
        </div>
        {onNext && (
          <Button size="small" onClick={onNext}>
            {examWords[locale].next}
          </Button>
        )}
      </div>
      <Goals state={state} locale={locale} />
    </div>
  );
}
