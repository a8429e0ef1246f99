import { RotateCcw } from "lucide";
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { messageOf } from "@/lib/contract/message-of";
import type { Locale } from "@/lib/i18n/locales";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import shared from "../common/console.module.css";
import { Goals } from "../console/goals";
import type { ClusterServices } from "../store/services";
import { ConsoleStore } from "../store/store";
import { Terminal } from "../console/terminal";
import { Trouble } from "../console/trouble";
import { consoleWords } from "../common/words";
import { fetchMissionPart, type MissionUrls } from "../common/mission-data";
import styles from "./try-it-console.module.css";

export interface TryItConsoleProps {
  readonly locale: Locale;
  readonly openSandbox: ClusterServices["openSandbox"];
  readonly mission: MissionUrls;
  /** Every command whose Run button has been pressed. The list only grows. */
  readonly commands: readonly string[];
}

/** A try-it runs on the reference solutions, and is never recorded or submitted. */
const unrecorded: Omit<ClusterServices, "openSandbox"> = {
  ownParts: async () => ({ own: {}, files: {}, unavailable: [] }),
  missionPassed() {},
  isGuest: () => true,
  isVerified: () => false,
  verify() {},
};

/** The cluster page's terminal and goals, inside a text. */
export function TryItConsole({ locale, openSandbox, mission, commands }: TryItConsoleProps) {
  const words = consoleWords[locale];
  const [store] = useState(() => new ConsoleStore({ ...unrecorded, openSandbox }, locale));
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const { value: loaded, failure: notLoaded } = useLoaded(
    useCallback(() => fetchMissionPart(mission, "mission"), [mission]),
  );
  const [resets, setResets] = useState(0);
  const queued = useRef(0);

  useEffect(
    () => loaded && store.start({ seed: 1, nodes: 3, mission: loaded }),
    [store, loaded, resets],
  );

  useEffect(() => {
    for (const line of commands.slice(queued.current)) store.queue.add(line);
    queued.current = commands.length;
  }, [store, commands]);

  // The clock stops while the reader is elsewhere on the page.
  const pauseOutOfView = useCallback(
    (element: HTMLDivElement) => {
      const observer = new IntersectionObserver((entries) =>
        store.setPace({ isPaused: !entries.at(-1)?.isIntersecting }),
      );
      observer.observe(element);
      return () => observer.disconnect();
    },
    [store],
  );

  function reset(): void {
    store.queue.clear();
    notLoaded?.retry();
    setResets(resets + 1);
  }

  const panel = { store, state, locale };
  const { status, failure } = state;
  const verdict = status?.grade?.verdict;

  return (
    <div ref={pauseOutOfView} className={`${shared.console} ${styles.console}`}>
      <div className={styles.bar} data-verdict={verdict}>
        <div className={styles.goals}>
          <Goals {...panel} />
          <span role="status">
            {verdict === "passed" ? (
              <StatusMark status="passed">{words.tryIt.done}</StatusMark>
            ) : verdict === "failed" ? (
              <StatusMark status="failed">{words.missions.failed}</StatusMark>
            ) : failure || notLoaded ? null : status?.isBooting !== false ? (
              <StatusMark status="running">{words.clock.booting}</StatusMark>
            ) : (
              !state.variant?.goals.length && words.tryIt.ready
            )}
          </span>
        </div>
        <Button size="small" onClick={reset}>
          <Icon of={RotateCcw} /> {words.tryIt.reset}
        </Button>
      </div>
      <div className={shared.notices}>
        {notLoaded && <PartFailure retry={notLoaded.retry} reason={messageOf(notLoaded.error)} />}
        <Trouble {...panel} />
      </div>
      <Terminal {...panel} takesFocus={commands.length === 0} />
    </div>
  );
}
