import type { ReactNode } from "react";
import { swappableParts } from "@/cluster/live/swappable-parts";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "../attempts/attempts.module.css";
import { Dismissible } from "../attempts/notices";
import { consoleWords } from "../common/words";
import { defaultCluster } from "../store/state";
import type { PanelProps } from "../store/store";
import type { ResumeProblem, SavedClusterControl } from "./use-saved-cluster";
import { freeClusterWords } from "./words";

interface QuestionProps extends SavedClusterControl {
  readonly obstacle: ResumeProblem;
  readonly locale: Locale;
  /** More buttons. */
  readonly children: ReactNode;
}

/** Takes the place of the cluster until the student has chosen. */
export function ResumeQuestion({ obstacle, choose, locale, children }: QuestionProps): ReactNode {
  const words = freeClusterWords[locale];
  const isSlow = obstacle.kind === "slow";
  return (
    <div className={styles.stopped}>
      <h1>{consoleWords[locale].title}</h1>
      <Notice tone={isSlow ? "info" : "fail"} role="alert" title={words[obstacle.kind]}>
        {isSlow ? (
          words.length(obstacle.minutes, obstacle.nodes)
        ) : (
          <pre translate="no">{obstacle.message}</pre>
        )}
      </Notice>
      <div className={styles.row}>
        <Button kind="primary" onClick={() => choose("resume")}>
          {isSlow ? words.resume : words.retry}
        </Button>
        <Button onClick={() => choose("fresh")}>{words.fresh}</Button>
        {children}
      </div>
    </div>
  );
}

interface NoticesProps extends PanelProps {
  readonly isUnsaved: boolean;
}

/** Says that the cluster is being resumed, and how it may differ from the student's expectation. */
export function ResumeNotices({ store, state, locale, isUnsaved }: NoticesProps): ReactNode {
  const words = freeClusterWords[locale];
  const { status, failure, recording, isOutdated } = state;
  const fresh = (
    <Button size="small" onClick={() => store.boot(defaultCluster)}>
      {words.fresh}
    </Button>
  );
  const isResuming = status ? status.resuming !== undefined : recording !== undefined;
  if (isResuming) {
    return (
      <div className={styles.resuming}>
        <span role="status">{failure ? words.notReplayed : words.resuming}</span>
        {!failure && <progress aria-label={words.resuming} value={status?.resuming} />}
        {fresh}
      </div>
    );
  }
  const changed = swappableParts.filter(({ lab }) => store.hasNewerCode(lab));
  const names = new Intl.ListFormat(locale).format(changed.map(({ name }) => name[locale]));
  return (
    <>
      {isOutdated && (
        <Dismissible role="status" text={words.outdated} locale={locale}>
          {fresh}
        </Dismissible>
      )}
      {names && (
        <Dismissible role="status" text={words.olderCode(names)} locale={locale}>
          {fresh}
        </Dismissible>
      )}
      {isUnsaved && (
        <Notice tone="fail" role="alert">
          {words.unsaved}
        </Notice>
      )}
    </>
  );
}
