import { useEffect, useRef, useState } from "react";
import { storageName } from "@/lib/browser/site-url";
import { applyGradingRules, type Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { PanelProps } from "../store/store";
import type { SourceServices } from "../source/services";
import { compileParts } from "./compile-parts";
import type { AttemptChoice, AttemptRepository } from "../store/attempt-repository";
import { isAhead } from "../store/recordings";

interface Options extends Omit<PanelProps, "locale"> {
  readonly repository: AttemptRepository;
  readonly source: SourceServices;
  /** Names the mission or the assignment among the browser's tabs. */
  readonly scope: string;
  readonly loadMission: () => Promise<Mission>;
}

/** Why the page shows no cluster. */
export type Stop =
  | { readonly reason: "other-tab" }
  | { readonly reason: "no-mission" | "no-attempt"; readonly message: string };

export interface AttemptControl {
  readonly stop: Stop | undefined;
  readonly open: (choice: AttemptChoice) => void;
}

/** The wait before another try when the server can't be reached, in real ms. */
const retryPeriod = 3_000;

/** Boots a mission where the student left it. If another tab continues the attempt, this one stops. */
export function useAttempt(options: Options): AttemptControl {
  const { store, repository, source, loadMission } = options;
  const [stop, setStop] = useState<Stop>();
  const [openCount, setOpenCount] = useState(0);
  const choice = useRef<AttemptChoice>("own");
  const isStopped = stop !== undefined;

  useEffect(() => {
    if (isStopped) return;
    let isCurrent = true;
    let cleanUp = (): void => {};
    // The reason to report if the current step of `begin` fails.
    let reason: Stop["reason"] = "no-mission";

    async function begin(): Promise<void> {
      const mission = await loadMission();
      if (!isCurrent) return;
      reason = "no-attempt";
      // An author who has edited the mission wants to see its beginning.
      const { version = mission.version } = store.state().bootConfig.mission ?? {};
      const opened = await repository.open(version === mission.version ? choice.current : "fresh");
      if (!isCurrent) return;
      if (!opened) {
        const timer = setTimeout(tryToBegin, retryPeriod);
        cleanUp = () => clearTimeout(timer);
        return;
      }
      const { seed, judging, run } = opened;
      const gradedMission = judging === undefined ? mission : applyGradingRules(mission, judging);
      const resumed = run && { ...run, ...(await compileParts(run.sources, source)) };
      if (!isCurrent) return;
      choice.current = "own";
      cleanUp = store.start(
        { seed, nodes: mission.cluster.nodes, mission: gradedMission },
        resumed,
      );
    }

    const tryToBegin = (): void =>
      void begin().catch(({ message }: Error) => isCurrent && setStop({ reason, message }));
    tryToBegin();

    return () => {
      isCurrent = false;
      cleanUp();
    };
  }, [store, repository, source, loadMission, openCount, isStopped]);

  useOtherTabs(options, setStop);

  return {
    stop,
    open(next) {
      choice.current = next;
      setStop(undefined);
      setOpenCount(openCount + 1);
    },
  };
}

/** Tells the other tabs about each input, and stops this tab when one of them is ahead of it. */
function useOtherTabs({ store, state, scope }: Options, setStop: (stop: Stop) => void): void {
  const channel = useRef<BroadcastChannel>(undefined);
  useEffect(() => {
    const tabChannel = (channel.current = new BroadcastChannel(
      storageName(`reconcile-attempt/${scope}`),
    ));
    tabChannel.addEventListener("message", ({ data: theirs }: MessageEvent<Recording>) => {
      const { variant, recording = { inputs: [] }, isReplay } = store.state();
      if (!isReplay && theirs.seed === variant?.seed && isAhead(theirs, recording))
        setStop({ reason: "other-tab" });
    });
    return () => tabChannel.close();
  }, [store, scope, setStop]);

  useEffect(() => {
    const { recording } = store.state();
    if (recording && state.changes > 0) channel.current?.postMessage(recording);
  }, [store, state.changes]);
}
