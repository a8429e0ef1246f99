import type { ReactNode } from "react";
import { mostBranches } from "@/lib/contract/saved-attempt";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { AttemptNotices } from "../attempts/notices";
import attempts from "../attempts/attempts.module.css";
import { RevealNotice } from "./reveal-notice";
import styles from "./timeline.module.css";
import type { RunsProps } from "./use-runs";
import { timelineWords } from "./words";

/** The notices above the terminal of a page that has a timeline. */
export function RunNotices({ runs, view, store, state, locale }: RunsProps): ReactNode {
  const words = timelineWords[locale];
  const { problem, shown } = view;
  const { isCopy, status, failure } = state;
  return (
    <>
      {!isCopy && state.variant && <AttemptNotices store={store} state={state} locale={locale} />}
      {isCopy && failure && shown && <Notice tone="info">{words.notReplayed}</Notice>}
      {isCopy && !failure && status?.isBooting !== false && (
        <label className={attempts.resuming}>
          {words.replaying} <progress value={status?.resuming} />
        </label>
      )}
      <RevealNotice state={state} locale={locale} store={runs.original} />
      {problem === "full" ? (
        <Notice tone="warn" role="alert" title={words.full(mostBranches)} />
      ) : (
        problem && (
          <Notice tone="fail" role="alert" title={words.notOpened}>
            <pre translate="no">{problem.message}</pre>
          </Notice>
        )
      )}
    </>
  );
}

/** After a broken rule, the student asks for the search, since the mission is not solved. After a pass, it shows only what it finds. */
export function AdviceNotice({
  runs,
  view: { advice, shown, moment },
  state,
  locale,
}: RunsProps): ReactNode {
  const words = timelineWords[locale].advice;
  if (shown || moment) return null;
  if (typeof advice === "object") {
    return (
      <Notice tone="warn" role="status" title={words.title}>
        <div className={styles.advice}>
          <code translate="no">{advice.line}</code>
          <Button size="small" onClick={() => runs.followAdvice()}>
            {words.see}
          </Button>
        </div>
      </Notice>
    );
  }
  if (state.status?.grade?.verdict !== "failed" || state.isReplay) return null;
  if (advice) {
    return (
      <p role="status">
        <StatusMark status={advice === "none" ? "open" : "running"}>{words[advice]}</StatusMark>
      </p>
    );
  }
  const { disclosure, prompt } = state.access;
  if (disclosure !== "ask" || prompt) return null;
  return (
    <div>
      <Button size="small" onClick={() => runs.original.gate.request(() => {})}>
        {words.ask}
      </Button>
    </div>
  );
}
