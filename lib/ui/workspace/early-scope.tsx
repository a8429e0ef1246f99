"use client";
import type { ReactNode } from "react";
import { useWorkspace } from "./context";
import { useEarlyResult } from "./early-store";
import styles from "./results/results.module.css";

/** Tells the results' style sheet that one stage's results have arrived while the other tests still run. The children don't render again for that. */
export function EarlyScope({ children }: { readonly children: ReactNode }): ReactNode {
  const { run } = useWorkspace();
  const early = useEarlyResult(run.early);
  const awaitsRest = early !== undefined && run.state.phase === "running";

  return (
    <div className={styles.scope} data-awaits-rest={awaitsRest || undefined}>
      {children}
    </div>
  );
}
