import { useEffect, useState, useSyncExternalStore, type ReactNode } from "react";
import { hasBug } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import type { BootConfig } from "@/cluster/session/worker/protocol";
import { momentAt, type Moment, type TimelineHistory } from "@/cluster/session/timeline/history";
import { ClusterPanel } from "../console/cluster-panel";
import { FilesPanel } from "../console/files-panel";
import { ConsoleLayout } from "../console/layout";
import { MissionPanel } from "../mission-page/mission-panel";
import { MissionStatus } from "../mission-page/mission-status";
import type { ClusterServices, ResumedAttempt } from "../store/services";
import { ConsoleStore } from "../store/store";
import { Toolbar } from "../console/toolbar";
import type { LinkedMission } from "../common/mission-data";
import type { SourceServices } from "../source/services";
import { SourcePanel } from "../source/source-panel";
import { AdviceNotice, RunNotices } from "../timeline/notices";
import { copyServices, hasCaughtUp, startCopy } from "../timeline/run-copy";
import { Timeline } from "../timeline/timeline";
import { useRuns } from "../timeline/use-runs";

export interface ForeignRun extends Omit<ResumedAttempt, "isFinished" | "moment"> {
  readonly bootConfig: BootConfig;
  /** Without one, it opens at its end. */
  readonly moment?: Pick<Moment, "at" | "inputs"> | undefined;
}

interface Props {
  readonly locale: Locale;
  readonly title: string;
  readonly links?: ReactNode;
  /** The site's policy must already allow it. Another object replays it again. */
  readonly run: ForeignRun;
  readonly mission?: LinkedMission | undefined;
  readonly openSandbox: ClusterServices["openSandbox"];
  readonly source?: SourceServices | undefined;
  /** The ids of the course's labs. */
  readonly labs?: readonly string[];
  /** @param replayed the run at the end of its replay, once that is reached */
  readonly notice?: (replayed: TimelineHistory | undefined) => ReactNode;
}

/** Somebody else's run, to rewind and branch. Nothing in it is saved, submitted or counted. */
export function ReplayedRun(props: Props): ReactNode {
  const { locale, title, links, run, mission, openSandbox, source, labs, notice } = props;
  const [store] = useState(() => new ConsoleStore(copyServices(openSandbox), locale));
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const panel = useRuns({ store, state, locale }, { openSandbox });
  const { runs } = panel;
  const [replayed, setReplayed] = useState<TimelineHistory>();

  useEffect(() => {
    const { bootConfig, moment, ...resumed } = run;
    const stop = startCopy(store, bootConfig, { ...resumed, moment: moment?.at });
    const release = runs.holdCommands();
    const unsubscribe = store.subscribe(() => {
      if (!hasCaughtUp(store)) return;
      unsubscribe();
      const { past } = store.state();
      setReplayed(past);
      const selected = momentAt(past, moment?.at ?? Infinity, moment?.inputs);
      if (selected) runs.lookAt(selected);
      release();
    });
    return () => {
      unsubscribe();
      stop();
    };
  }, [store, runs, run]);

  const { variant, bootConfig } = state;
  const isBugHunt = bootConfig.mission !== undefined && hasBug(bootConfig.mission);

  return (
    <ConsoleLayout
      {...panel}
      title={title}
      links={links}
      toolbar={<Toolbar {...panel} />}
      tabs={{
        mission: mission && variant && (
          <MissionPanel
            {...panel}
            advice={<AdviceNotice {...panel} />}
            mission={mission}
            variant={variant}
          />
        ),
        cluster: <ClusterPanel {...panel} canSwitchParts={!mission} labs={labs} />,
        files: <FilesPanel {...panel} />,
        source: isBugHunt && source && <SourcePanel {...panel} source={source} />,
      }}
      status={mission && <MissionStatus {...panel} next={{}} isIdle={false} />}
      notice={
        <>
          {notice?.(replayed)}
          <RunNotices {...panel} />
        </>
      }
      timeline={<Timeline {...panel} />}
    />
  );
}
