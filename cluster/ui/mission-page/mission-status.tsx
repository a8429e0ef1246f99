import type { NextAction, StepLink } from "@/lib/contract/track";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { attemptWords } from "../attempts/words";
import { Finish } from "./incident/finish";
import { timelineWords } from "../timeline/words";
import styles from "../common/console.module.css";
import { Goals } from "../console/goals";
import type { PanelProps } from "../store/store";
import { VerificationNote } from "./verification-note";
import { consoleWords } from "../common/words";

export interface NextLinks {
  /** The reader's next step. */
  readonly step?: NextAction | undefined;
  /** Another mission, if the next step is not one. */
  readonly mission?: StepLink | undefined;
}

interface Props extends PanelProps {
  readonly next: NextLinks;
  /** The clock has paused by itself. */
  readonly isIdle: boolean;
}

/** Stays above the terminal: the mission's goals, how it ended, and what comes next. */
export function MissionStatus({ next, isIdle, ...panel }: Props) {
  const { state, locale } = panel;
  const words = consoleWords[locale].missions;
  const { status, isReplay, isCopy } = state;
  const verdict = status?.grade?.verdict;
  const isComplete = verdict === "passed" && !isReplay && !isCopy;
  return (
    <div className={styles.status} data-verdict={verdict}>
      <div className={styles.outcome}>
        <div role="status">
          {isComplete && <Finish state={state} locale={locale} />}
          {verdict === "passed" && isReplay && (
            <StatusMark status="passed">{words.replayed}</StatusMark>
          )}
          {verdict === "passed" && isCopy && !isReplay && (
            <StatusMark status="passed">{timelineWords[locale].passed}</StatusMark>
          )}
          {verdict === "failed" && <StatusMark status="failed">{words.failed}</StatusMark>}
          {isIdle && <span className={styles.note}>{attemptWords[locale].idle}</span>}
        </div>
        {isComplete && next.step && (
          <div className={styles.ways}>
            <NextButtons size="small" next={next.step} />
            {next.mission && (
              <LinkButton size="small" href={next.mission.href}>
                {next.mission.label}
              </LinkButton>
            )}
          </div>
        )}
      </div>
      <Goals state={state} locale={locale} />
      <VerificationNote {...panel} />
    </div>
  );
}
