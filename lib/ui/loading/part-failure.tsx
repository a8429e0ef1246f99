import type { ReactNode } from "react";
import * as messages from "@/lib/i18n/messages/part-failure";
import { buttonClass } from "../primitives/button-class";
import styles from "./part-failure.module.css";

interface Props {
  readonly retry: () => void;
  /** The exception of a part that has crashed. Without one, the part could not be loaded. */
  readonly thrown?: string;
  /** Why the part could not be loaded. */
  readonly reason?: string;
  /** More buttons. */
  readonly children?: ReactNode;
}

/** Takes the place of a part that has failed. Every page loads it, so it uses no icon. */
export function PartFailure({ retry, thrown, reason = thrown, children }: Props): ReactNode {
  // A failure is never rendered on the server.
  const words = messages[document.documentElement.lang.startsWith("zh") ? "zh" : "en"];
  return (
    <div role="alert" className={styles.failure}>
      <span>
        {thrown ? words.crashed : words.notLoaded} {reason && <samp translate="no">{reason}</samp>}
      </span>
      <button type="button" className={buttonClass({ size: "small" })} onClick={retry}>
        {words.retry}
      </button>
      {children}
    </div>
  );
}
