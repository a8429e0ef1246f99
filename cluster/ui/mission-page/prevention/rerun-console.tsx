import { useEffect, useState, useSyncExternalStore, type ReactNode } from "react";
import { rerunOf, type Prevention } from "@/lib/contract/mission-prevention";
import type { Locale } from "@/lib/i18n/locales";
import { classNames } from "@/lib/ui/primitives/class-names";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { BootConfig } from "@/cluster/session/worker/protocol";
import shared from "../../common/console.module.css";
import type { ClusterServices } from "../../store/services";
import { ConsoleStore } from "../../store/store";
import { Clock } from "../../console/clock";
import { Terminal } from "../../console/terminal";
import { Toolbar } from "../../console/toolbar";
import { Trouble } from "../../console/trouble";
import { consoleWords } from "../../common/words";
import { Dashboard } from "../incident/dashboard";
import { copyServices } from "../../timeline/run-copy";
import styles from "./rerun-console.module.css";
import { preventionWords } from "./words";

interface Props {
  readonly locale: Locale;
  /** How the completed attempt was booted. */
  readonly bootConfig: BootConfig;
  readonly prevention: Prevention;
  readonly openSandbox: ClusterServices["openSandbox"];
}

const marks = { before: "open", watching: "running", outage: "failed", quiet: "passed" } as const;

/** The attempt's seed in a sandbox of its own, which can neither save nor submit anything. */
export function RerunConsole({ locale, openSandbox, ...props }: Props): ReactNode {
  const words = preventionWords[locale];
  // The page behind the dialog renders again at each tick, which must not restart the rerun.
  const [{ bootConfig, prevention }] = useState(props);
  const [store] = useState(
    () => new ConsoleStore({ ...copyServices(openSandbox), hasTimeline: false }, locale),
  );
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  const [isApplied, setApplied] = useState(true);

  useEffect(() => {
    const mission = bootConfig.mission && rerunOf(bootConfig.mission, prevention, isApplied);
    const stop = store.start({ ...bootConfig, mission });
    void store.gate.reveal();
    return stop;
  }, [store, bootConfig, prevention, isApplied]);

  const panel = { store, state, locale };
  const phase = state.status?.grade?.rerun;
  return (
    <div className={classNames(shared.console, styles.rerun)}>
      <div className={styles.bar}>
        <select
          className={shared.select}
          aria-label={words.choice}
          value={String(isApplied)}
          onChange={({ target }) => setApplied(target.value === "true")}
        >
          <option value="true">{words.applied}</option>
          <option value="false">{words.omitted}</option>
        </select>
        <Clock {...panel} />
        <Toolbar {...panel} />
      </div>
      <div className={styles.side}>
        <p role="status">
          {!state.failure && (
            <StatusMark status={phase ? marks[phase] : "running"}>
              {phase ? words.phases[phase] : consoleWords[locale].clock.booting}
            </StatusMark>
          )}
        </p>
        <Trouble {...panel} />
        <Dashboard {...panel} />
      </div>
      <div className={styles.terminal}>
        <Terminal {...panel} />
      </div>
    </div>
  );
}
