import { Pause, Play, StepBack, StepForward } from "lucide";
import type { ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import styles from "./scenario.module.css";

interface PlayBarProps {
  readonly locale: Locale;
  readonly playing: boolean;
  /** A lecture's clicker starts a run that has not been started, and its next click moves on. */
  readonly isStarted: boolean;
  /** The unit by which the two arrow buttons move. */
  readonly unit: "step" | "event";
  readonly canGoBack: boolean;
  readonly canGoForward: boolean;
  readonly onToggle: () => void;
  readonly onMove: (by: -1 | 1) => void;
  /** The bar ends with these. */
  readonly children: ReactNode;
}

/** Play, and the arrows that go back and forward. */
export function PlayBar(props: PlayBarProps) {
  const { locale, playing, isStarted, unit, canGoBack, canGoForward, onToggle, onMove } = props;
  const { play, scenario } = traceMessages[locale];
  const labels = unit === "step" ? scenario : play;
  const arrows = [
    { by: -1, label: labels.back, icon: StepBack, isPossible: canGoBack },
    { by: 1, label: labels.forward, icon: StepForward, isPossible: canGoForward },
  ] as const;
  return (
    <div className={styles.bar}>
      <Button
        kind="primary"
        size="small"
        className={styles.play}
        data-go={isStarted ? undefined : "next"}
        onClick={onToggle}
      >
        <Icon of={playing ? Pause : Play} size={16} /> {playing ? play.pause : play.play}
      </Button>
      {arrows.map(({ by, label, icon, isPossible }) => (
        <Button
          key={by}
          size="small"
          iconOnly
          aria-label={label}
          title={label}
          aria-disabled={!isPossible}
          onClick={isPossible ? () => onMove(by) : undefined}
        >
          <Icon of={icon} size={16} />
        </Button>
      ))}
      {props.children}
    </div>
  );
}
