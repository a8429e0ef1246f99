import { ChartGantt, Pause, Play, RotateCcw } from "lucide";
import { Suspense, useState, type ReactNode } from "react";
import type { Trace } from "@/lib/sim";
import { lazyPart } from "@/lib/ui/loading/lazy-part";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import lens from "../figure/lens";
import styles from "../common/console.module.css";
import type { PanelProps } from "../store/store";
import { timeLimitOf } from "../attempts/limits";
import { consoleWords } from "../common/words";

const TraceViewer = lazyPart(
  async () => (await import("@/lib/ui/trace-viewer/trace-viewer")).TraceViewer,
);
const messageLens = { message: lens.message };

interface Props extends PanelProps {
  /** In an assigned mission, the buttons that skip time must not look like extra time, or use up the attempt. */
  readonly skips?: {
    readonly label: (minutes: number) => string;
    readonly hint: string;
    /** @param until the time on the cluster's clock after the skip */
    readonly isAllowed: (until: number) => boolean;
  };
  /** Leaves out the speed, the skips and the trace. */
  readonly isBasic?: boolean;
  readonly canStartOver?: boolean;
  /** More buttons, at the end. */
  readonly children?: ReactNode;
}

export function Toolbar({
  store,
  state,
  locale,
  skips,
  isBasic = false,
  canStartOver = true,
  children,
}: Props) {
  const { status, bootConfig, speed, isPaused, isBranch } = state;
  const words = consoleWords[locale];
  const [trace, setTrace] = useState<Trace>();
  const now = status?.snapshot.now ?? 0;
  const limit = timeLimitOf(state) ?? Infinity;

  function maySkip(until: number): boolean {
    // A skip past the limit would leave no time to read its warning.
    if (now <= limit && until > limit) return false;
    // Skips add up while one is still running.
    return !skips || (!status?.isUrgent && skips.isAllowed(until));
  }

  return (
    <div className={styles.toolbar}>
      <Button size="small" kind="quiet" onClick={() => store.setPace({ isPaused: !isPaused })}>
        <Icon of={isPaused ? Play : Pause} size={14} />{" "}
        {isPaused ? words.clock.run : words.clock.pause}
      </Button>
      {!isBasic && (
        <>
          <select
            className={styles.select}
            aria-label={words.clock.speed}
            value={speed}
            onChange={({ target }) => store.setPace({ speed: Number(target.value) })}
          >
            {[1, 5, 20].map((one) => (
              <option key={one} value={one}>
                {one}×
              </option>
            ))}
          </select>
          {[1, 5].map((minutes) => (
            <Button
              key={minutes}
              size="small"
              kind="quiet"
              title={skips?.hint}
              disabled={!maySkip(now + minutes * 60_000)}
              onClick={() => store.send({ type: "skip", ms: minutes * 60_000 })}
            >
              {(skips?.label ?? words.clock.skip)(minutes)}
            </Button>
          ))}
          <Button size="small" kind="quiet" onClick={() => void store.trace().then(setTrace)}>
            <Icon of={ChartGantt} size={14} /> {words.trace.open}
          </Button>
        </>
      )}
      {!bootConfig.mission && !isBranch && (
        <select
          className={styles.select}
          aria-label={words.size}
          value={bootConfig.nodes}
          onChange={({ target }) => store.boot({ seed: 1, nodes: Number(target.value) })}
        >
          {[3, 6, 100, 1000].map((count) => (
            <option key={count} value={count}>
              {words.nodes(count)}
            </option>
          ))}
        </select>
      )}
      {!isBranch && canStartOver && (
        <Button size="small" kind="quiet" onClick={() => store.boot(bootConfig)}>
          <Icon of={RotateCcw} size={14} />{" "}
          {bootConfig.mission ? words.missions.again : words.reset}
        </Button>
      )}
      {children}
      <Dialog
        full
        title={words.trace.title}
        description={words.trace.note}
        closeLabel={words.trace.close}
        open={trace !== undefined}
        onOpenChange={() => setTrace(undefined)}
      >
        <Suspense>
          {trace && <TraceViewer trace={trace} locale={locale} lens={messageLens} />}
        </Suspense>
      </Dialog>
    </div>
  );
}
