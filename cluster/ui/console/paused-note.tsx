import { Play } from "lucide";
import type { ReactNode } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { consoleWords } from "../common/words";
import type { PanelProps } from "../store/store";
import styles from "./terminal.module.css";

interface Props extends PanelProps {
  /** The button disappears when it is pressed, so the focus has to go elsewhere. */
  readonly onResume: () => void;
}

/** Says so when the running command can't continue until time passes, as a watch or a request without an answer. */
export function PausedNote({ store, state, locale, onResume }: Props): ReactNode {
  const words = consoleWords[locale].terminal;
  const { status, failure, variant } = state;
  // A try-it pauses only while it is scrolled out of view.
  const isPaused = state.isPaused && variant?.kind !== "try-it";
  // An urgent command moves the clock by itself, and `kubectl edit` waits for the student.
  const isWaiting = isPaused && !failure && status?.isBusy && !status.isUrgent && !status.draft;
  return (
    <div role="status">
      {isWaiting && (
        <div className={styles.paused}>
          <span>{words.paused}</span>
          <Button
            size="small"
            onClick={() => {
              store.setPace({ isPaused: false });
              onResume();
            }}
          >
            <Icon of={Play} size={14} /> {words.resume}
          </Button>
        </div>
      )}
    </div>
  );
}
