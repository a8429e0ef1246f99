import { useCallback, useEffect, useState, useSyncExternalStore } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import type { Mission } from "@/lib/contract/mission";
import { isTooLong, longestMission } from "@/lib/contract/recording";
import type { Locale } from "@/lib/i18n/locales";
import { useAttempt } from "../attempts/use-attempt";
import { useIdlePause } from "../attempts/use-idle-pause";
import type { ClusterServices } from "../store/services";
import { ConsoleStore } from "../store/store";
import { fetchMissionPart, linkMission } from "../common/mission-data";
import type { SourceServices } from "../source/services";
import { isAway, useRuns } from "../timeline/use-runs";
import type { AttemptAutosave, SaveState } from "./attempt-autosave";
import { assignedWords } from "./words";

interface Options {
  readonly locale: Locale;
  readonly mission: Mission;
  readonly services: ClusterServices;
  readonly source: SourceServices;
  readonly autosave: AttemptAutosave;
  readonly saveState: SaveState;
  readonly isExam: boolean;
  readonly isWithheld?: boolean | undefined;
}

/** The cluster's clock pauses after this many real ms without an input. */
const idleTime = 60_000;

/** A skip must leave time to finish the attempt, so the last minutes of its limit cannot be skipped. */
const maySkip = (until: number): boolean => until <= longestMission * 60_000;

/** Runs the cluster of an assigned mission or an exam's task. All its parts run the reference solutions. It hands its recording to the autosave. */
export function useAssignedAttempt(options: Options) {
  const { locale, mission, services, source, autosave, saveState, isExam } = options;
  const words = assignedWords[locale];
  const [linked] = useState(() => linkMission(mission, locale, siteUrl));
  const [store] = useState(() => {
    const ownParts = async () => ({ own: {}, files: {}, unavailable: [] });
    const policy = {
      loadAnswer: () => fetchMissionPart(linked, "answer"),
      isExam,
      isWithheld: options.isWithheld,
      hasTimeline: !isExam,
    };
    return new ConsoleStore(
      { ...services, ...policy, ownParts, repository: autosave, isAssigned: true },
      locale,
    );
  });
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const loadMission = useCallback(async () => mission, [mission]);
  const scope = autosave.owner;
  const attempt = useAttempt({ store, state, repository: autosave, source, scope, loadMission });
  const panel = useRuns({ store, state, locale }, services);
  const lastInput = saveState.run?.playedAt;
  const isIdle = useIdlePause(store, lastInput, state.isPaused, idleTime, isAway(panel.view));
  // A completed attempt ends where it was completed, although its cluster runs on.
  const end = saveState.run?.isFinished
    ? saveState.run.recording.end
    : (state.status?.snapshot.now ?? 0);
  const isUsedUp = isTooLong({ end });
  useEffect(() => {
    if (!isUsedUp) return;
    store.setPace({ isPaused: true });
    return () => store.setPace({ isPaused: false });
  }, [store, isUsedUp]);
  const skips = { label: words.skip, hint: words.skipHint, isAllowed: maySkip };
  return { linked, store, state, attempt, panel, isIdle, isUsedUp, skips };
}
