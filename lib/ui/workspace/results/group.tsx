"use client";
import { ChevronRight, CircleCheck } from "lucide";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import * as goalWords from "@/lib/i18n/messages/goals";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Icon } from "../../primitives/icon";
import { isAsked } from "../asked-stages";
import { useWorkspace } from "../context";
import { DebugContext, useDebugTools } from "../debug/context";
import { RunOnlyStage } from "../debug/run-only";
import { useEarlyResult } from "../early-store";
import { useGradingWords, useLocale, useWords } from "../words";
import { withEarlyResult } from "./early-view";
import styles from "./results.module.css";
import { TestItem } from "./test-item";
import type { GroupView } from "./view";

interface GroupProps {
  readonly group: GroupView;
  /** The test whose details are open at first. */
  readonly openId: string | undefined;
  /** The server's report does not know which stages were done before. */
  readonly onServer: boolean;
}

/** A stage of a report. If the run in progress has newer results for it, it shows those. */
export function Group(props: GroupProps) {
  const { run } = useWorkspace();
  const tools = useDebugTools();
  const found = useEarlyResult(run.early, props.group.id);
  const early = props.onServer ? undefined : found;
  return (
    <DebugContext value={early ? { ...tools, shown: early } : tools}>
      <Stage
        {...props}
        {...(early && withEarlyResult(props.group, early))}
        isEarly={early !== undefined}
      />
    </DebugContext>
  );
}

/** A stage and its tests: open if it is the current one or has the first failure. */
function Stage({ group, openId, onServer, isEarly }: GroupProps & { readonly isEarly: boolean }) {
  const t = useWords();
  const status = useGradingWords().status;
  const { lab, say } = useWorkspace();
  const total = group.tests.length;
  const isKept = group.isKept && !onServer;
  const isWaiting = group.isWaiting && !isEarly;
  const locale = useLocale();
  const { optional } = goalWords[locale];
  const needs = lab.groups.flatMap(({ id, title }) =>
    group.needs.includes(id) ? [stageName(say(title))] : [],
  );
  const isOpen = group.state === "at-work" || group.tests.some(({ id }) => id === openId);

  return (
    <details
      className={styles.group}
      data-state={group.state}
      data-early={isEarly || undefined}
      open={isOpen}
    >
      <summary className={styles.groupHead}>
        {(group.state === "done" || isKept) && (
          <Icon of={CircleCheck} size={16} className={styles.tick} />
        )}
        <h3 className={styles.groupTitle}>{say(group.title)}</h3>
        {isKept ? (
          <span className={styles.count}>{t.stage.kept}</span>
        ) : isWaiting ? (
          <span className={styles.count}>{t.stage.blocked}</span>
        ) : group.state === "not-begun" ? (
          <span className={styles.count}>
            {group.isOptional && !isAsked(lab, group.id) && !isEarly ? optional : t.stage.notBegun}{" "}
            · {fill(t.labs.minutes, { minutes: lab.stages[group.id] ?? 0 })}
          </span>
        ) : group.tests.every(({ status }) => status === "not-run") ? (
          <span className={styles.count}>{status["not-run"]}</span>
        ) : (
          <span className={styles.count}>
            <span aria-hidden>{fill(t.results.groupCount, { passed: group.passed, total })}</span>
            <VisuallyHidden>
              {fill(t.results.progress, { passed: group.passed, total })}
            </VisuallyHidden>
          </span>
        )}
        {needs.length > 0 && (
          <span className={styles.broken}>
            {fill(t.stage.needs, { stages: new Intl.ListFormat(locale).format(needs) })}
          </span>
        )}
        {group.isBroken && !onServer && <span className={styles.broken}>{t.stage.broken}</span>}
        {group.failsNewTests && <span className={styles.broken}>{t.stage.labUpdated}</span>}
        <Icon of={ChevronRight} size={16} className={styles.chevron} />
      </summary>
      <ul className={styles.tests}>
        {group.tests.map((test) => (
          <TestItem key={test.id} test={test} open={test.id === openId} isWaiting={isWaiting} />
        ))}
      </ul>
      <RunOnlyStage stage={group.id} />
    </details>
  );
}
