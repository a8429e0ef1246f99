"use client";
import { ChevronDown, ChevronUp } from "lucide";
import { useCallback, useEffect, useState, useSyncExternalStore, type ReactNode } from "react";
import { registerSaver } from "@/lib/browser/savers";
import { hasBug } from "@/lib/contract/mission";
import type { AttemptStorage } from "@/lib/contract/saved-attempt";
import type { Locale } from "@/lib/i18n/locales";
import * as expiry from "@/lib/i18n/messages/storage-expiry";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { ExpiryReminder } from "@/lib/ui/workspace/expiry-reminder";
import { AttemptList } from "../attempts/attempt-list";
import { compileParts } from "../attempts/compile-parts";
import { Stopped } from "../attempts/notices";
import { PracticeAttempts, randomSeed } from "../attempts/practice-attempts";
import { tabMemory } from "../attempts/tab-memory";
import { useAttempt } from "../attempts/use-attempt";
import { useIdlePause } from "../attempts/use-idle-pause";
import { attemptWords } from "../attempts/words";
import { fetchMissionPart, type LinkedMission } from "../common/mission-data";
import type { SourceServices } from "../source/services";
import { SourcePanel } from "../source/source-panel";
import { WithheldNotice } from "../source/withheld-notice";
import { AdviceNotice, RunNotices } from "../timeline/notices";
import { Timeline } from "../timeline/timeline";
import { isAway, useRuns } from "../timeline/use-runs";
import { ClusterPanel } from "../console/cluster-panel";
import { FilesPanel } from "../console/files-panel";
import { ConsoleLayout } from "../console/layout";
import { Invitation } from "./invitation";
import { MissionPanel } from "./mission-panel";
import { MissionStatus, type NextLinks } from "./mission-status";
import { OwnTerminal } from "./own-terminal";
import { useControls } from "./use-controls";
import { hasInput } from "../store/recordings";
import type { ClusterServices } from "../store/services";
import { ConsoleStore } from "../store/store";
import { Toolbar } from "../console/toolbar";
import { consoleWords } from "../common/words";

interface Props {
  readonly locale: Locale;
  readonly services: ClusterServices;
  readonly source: SourceServices;
  readonly storage: AttemptStorage;
  /** Under `npm run dev`, it is a new object after each edit, which loads the mission again. */
  readonly mission: LinkedMission;
  readonly next: NextLinks;
  /** The ids of the course's labs. */
  readonly labs: readonly string[];
  readonly unnamed?: UnnamedMission;
  /** The student has completed no other mission. */
  readonly isFirst?: boolean;
  /** The mission's step on the student's track. */
  readonly position?: ReactNode;
}

/** Plays one variant without saying which mission it is, until it is complete. */
export interface UnnamedMission {
  readonly seed: number;
  /** Is shown in place of the mission's title. */
  readonly title: string;
  /** The name under which `storage` keeps its attempts. */
  readonly attempts: string;
  readonly links: ReactNode;
}

/** In real ms. A tab that is left open would otherwise run past the limit of the server's replay. */
const idleTime = 180_000;

/** A link holds a mission and perhaps a seed, but never any code. */
function linkedSeed(): number | undefined {
  const seed = /^\d{1,9}$/.exec(new URLSearchParams(location.search).get("seed") ?? "")?.[0];
  return seed === undefined ? undefined : Number(seed);
}

/** A mission for practice. It continues the student's attempt, if they have one. */
export function MissionConsole(props: Props) {
  const {
    locale,
    services,
    source,
    storage,
    mission,
    next,
    labs,
    unnamed,
    position,
    isFirst = false,
  } = props;
  const words = consoleWords[locale];

  const name = unnamed?.attempts ?? mission.id;
  const scope = `practice/${name}`;
  const [repository] = useState(
    () =>
      new PracticeAttempts(name, storage, tabMemory(scope), () => unnamed?.seed ?? linkedSeed()),
  );
  const [store] = useState(() => {
    const loadAnswer = () => fetchMissionPart(mission, "answer");
    return new ConsoleStore({ ...services, repository, loadAnswer, hasTimeline: true }, locale);
  });

  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const isUnsaved = useSyncExternalStore(
    repository.subscribe,
    repository.isUnsaved,
    repository.isUnsaved,
  );
  useEffect(() => registerSaver(repository), [repository]);

  const loadMission = useCallback(() => fetchMissionPart(mission, "mission"), [mission]);
  const attempt = useAttempt({ store, state, repository, source, scope, loadMission });
  const { variant, bootConfig, status, visit } = state;

  const seed = unnamed ? undefined : variant?.seed;
  useEffect(() => {
    if (seed !== undefined) history.replaceState(history.state, "", `?seed=${seed}`);
  }, [seed]);

  const panel = useRuns(
    { store, state, locale },
    { ...services, compile: (sources) => compileParts(sources, source) },
  );
  const lastInput = status?.grade?.verdict === "open" ? state.changes : undefined;
  const isIdle = useIdlePause(store, lastInput, state.isPaused, idleTime, isAway(panel.view));
  const isSolved = status?.grade?.verdict === "passed";
  const isWon = isSolved && !state.isReplay;
  const { isBasic, hasAttempts, toggle } = useControls(
    isFirst && mission.difficulty === "easy",
    state,
  );
  const title = unnamed && !isSolved ? unnamed.title : mission.title[locale];
  const list = !unnamed && (
    <AttemptList
      repository={repository}
      open={attempt.open}
      locale={locale}
      isGuest={() => services.isGuest()}
    />
  );
  if (attempt.stop) {
    return (
      <Stopped attempt={attempt} title={title} locale={locale}>
        {list}
      </Stopped>
    );
  }
  const isBugHunt = bootConfig.mission !== undefined && hasBug(bootConfig.mission);

  return (
    <ConsoleLayout
      {...panel}
      title={title}
      position={position}
      links={unnamed?.links ?? <Link href={`/${locale}/missions`}>{words.missions.all}</Link>}
      hasDebrief={isWon}
      onBack={() => panel.runs.backToNow()}
      toolbar={
        <Toolbar {...panel} isBasic={isBasic} canStartOver={hasAttempts}>
          {hasAttempts && list}
          {toggle && (
            <Button size="small" kind="quiet" aria-expanded={!isBasic} onClick={toggle}>
              <Icon of={isBasic ? ChevronDown : ChevronUp} size={14} /> {words.moreControls}
            </Button>
          )}
        </Toolbar>
      }
      tabs={{
        mission: variant && (
          <MissionPanel
            key={visit}
            {...panel}
            isBasic={isBasic}
            advice={
              <>
                {isFirst && isWon && <Invitation {...panel} />}
                <AdviceNotice {...panel} />
                {state.recording && hasInput(state.recording) && services.isGuest() && (
                  <ExpiryReminder locale={locale}>{expiry[locale].attempts}</ExpiryReminder>
                )}
              </>
            }
            mission={mission}
            variant={variant}
            {...(!unnamed && {
              onOtherVariant: () => store.boot({ ...bootConfig, seed: randomSeed() }),
            })}
          >
            {!unnamed && bootConfig.mission && (
              <OwnTerminal mission={bootConfig.mission} seed={variant.seed} locale={locale} />
            )}
          </MissionPanel>
        ),
        cluster: <ClusterPanel {...panel} canSwitchParts={!isBugHunt} labs={labs} />,
        files: <FilesPanel {...panel} />,
        source: isBugHunt && <SourcePanel key={visit} {...panel} source={source} />,
      }}
      status={<MissionStatus {...panel} next={next} isIdle={isIdle && !panel.state.isCopy} />}
      timeline={
        (!isBasic || panel.view.branches.length > 0 || isAway(panel.view)) && (
          <Timeline {...panel} canShare={!unnamed} />
        )
      }
      notice={
        <>
          <RunNotices {...panel} />
          <WithheldNotice {...panel} mission={mission} />
          {isUnsaved && (
            <Notice tone="fail" role="alert">
              {attemptWords[locale].unsaved}
            </Notice>
          )}
        </>
      }
    />
  );
}
