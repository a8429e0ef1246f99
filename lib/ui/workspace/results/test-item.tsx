"use client";
import { ChevronRight, Circle, CircleCheck, CircleDashed, CircleX, Server, Terminal } from "lucide";
import { useState } from "react";
import { Boundary } from "@/lib/ui/loading/boundary";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Icon } from "../../primitives/icon";
import { useWorkspace } from "../context";
import { FailureTools } from "../debug/failure-tools";
import { RunOnlyTest } from "../debug/run-only";
import { TestConsole } from "../values/test-console";
import { useGradingWords, useWords } from "../words";
import { FailureDetails } from "./failure-details";
import styles from "./results.module.css";
import detailStyles from "./details.module.css";
import type { TestView } from "./view";

const icons = {
  passed: CircleCheck,
  failed: CircleX,
  "not-run": Circle,
  "not-begun": CircleDashed,
};

interface Props {
  readonly test: TestView;
  readonly open: boolean;
  /** Whether its whole stage waits for an earlier one. */
  readonly isWaiting?: boolean | undefined;
}

/** One test's title and status. Its details expand below it. */
export function TestItem({ test, open, isWaiting }: Props) {
  const words = useGradingWords();
  const stage = useWords().stage;
  const { say } = useWorkspace();
  // Details are made when they are looked at: a lab may have dozens of failures, each with a trace.
  const [isExpanded, setExpanded] = useState<boolean>();

  const title = (
    <>
      <Icon of={icons[test.status]} size={16} className={styles.testIcon} />
      <span className={styles.testTitle}>
        {say(test.title)}{" "}
        <VisuallyHidden>
          ({test.needs || isWaiting ? stage.blocked : words.status[test.status]})
        </VisuallyHidden>
      </span>
      {test.status === "passed" && Boolean(test.result?.logs.length) && (
        <span className={styles.hidden}>
          <Icon of={Terminal} size={12} /> {words.console}
        </span>
      )}
      {test.hidden && (
        <span className={styles.hidden}>
          <Icon of={Server} size={12} /> {words.hiddenTest}
        </span>
      )}
    </>
  );

  const { result } = test;
  const hasDetails = result && (result.failure || (result.status === "passed" && !test.hidden));

  return (
    <li className={styles.test} data-status={test.status} data-test={test.id}>
      {!hasDetails ? (
        <div className={styles.testHead}>{title}</div>
      ) : (
        <details open={open} onToggle={(event) => setExpanded(event.currentTarget.open)}>
          <summary className={styles.testHead}>
            {title}
            <Icon of={ChevronRight} size={16} className={styles.chevron} />
          </summary>
          {(isExpanded ?? open) && (
            <div className={detailStyles.details}>
              {result.failure && (
                <Boundary input={result}>
                  <FailureDetails result={result} failure={result.failure} />
                </Boundary>
              )}
              {!result.failure && (
                <>
                  <FailureTools test={{ ...test, group: result.group }} result={result} />
                  <TestConsole result={result} />
                </>
              )}
            </div>
          )}
        </details>
      )}
      <RunOnlyTest test={test} />
    </li>
  );
}
