import type { ReactNode } from "react";
import { describeMissingAwait, type MissingAwait } from "@/lib/contract/missing-await";
import type { Position } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import { FailureMessage } from "../primitives/failure-message";
import styles from "./language-hints.module.css";

interface Props {
  readonly missingAwaits: readonly MissingAwait[] | undefined;
  readonly locale: Locale;
  /** Renders a link to a line. */
  readonly place?: (at: Position) => ReactNode;
}

/** The promises that nothing waited for in a failed test. */
export function MissingAwaitList({ missingAwaits = [], locale, place }: Props): ReactNode {
  if (missingAwaits.length === 0) return null;
  return (
    <div className={styles.hints} data-missing-awaits>
      {missingAwaits.map((missing, index) => (
        <div key={index} className={styles.hint}>
          <p>
            <FailureMessage text={describeMissingAwait(missing)[locale]} />
          </p>
          {place && <p>{place(missing.at)}</p>}
        </div>
      ))}
    </div>
  );
}
