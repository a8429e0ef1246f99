import { useMemo, useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { sourcesOf } from "@/cluster/missions/submission";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";
import styles from "./attempts.module.css";
import { warningOf } from "./limits";
import type { AttemptControl } from "./use-attempt";
import { attemptWords } from "./words";

/** Says that an attempt is being resumed, whether it may have turned out differently, and when it nears a limit. */
export function AttemptNotices({ store, state, locale }: PanelProps) {
  const words = attemptWords[locale];
  const { status, failure, isOutdated, recording, visit, boots } = state;
  const bytes = useMemo(() => {
    const sources = recording && sourcesOf(recording, store.compiled.files);
    return new Blob([JSON.stringify([recording, sources])]).size;
  }, [store, recording]);
  const resuming = status?.resuming;
  if (resuming !== undefined && failure) return <Notice tone="info">{words.notReplayed}</Notice>;
  if (resuming !== undefined) {
    return (
      <label className={styles.resuming}>
        {words.resuming} <progress value={resuming} />
      </label>
    );
  }
  // The warning stays while the student looks at an earlier moment.
  const warning = warningOf(store.state(), bytes);
  return (
    <>
      {isOutdated && (
        <Dismissible key={visit} role="status" text={words.outdated} locale={locale} />
      )}
      {warning && (
        <Dismissible
          key={`${boots} ${warning}`}
          role="alert"
          text={words.warnings[warning]}
          locale={locale}
        />
      )}
    </>
  );
}

interface DismissibleProps {
  readonly role: "status" | "alert";
  readonly text: string;
  readonly locale: Locale;
  /** More buttons. */
  readonly children?: ReactNode;
}

export function Dismissible({ role, text, locale, children }: DismissibleProps) {
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <Notice tone="warn" role={role}>
      <div className={styles.row}>
        {text}
        {children}
        <Button size="small" onClick={() => setDismissed(true)}>
          {attemptWords[locale].dismiss}
        </Button>
      </div>
    </Notice>
  );
}

interface StoppedProps {
  readonly attempt: AttemptControl;
  readonly title: string;
  readonly locale: Locale;
  /** More buttons. */
  readonly children: ReactNode;
}

/** Takes the place of the cluster while this tab can't play the attempt. */
export function Stopped({ attempt: { stop, open }, title, locale, children }: StoppedProps) {
  const words = attemptWords[locale];
  if (!stop) return null;
  const isElsewhere = stop.reason === "other-tab";
  return (
    <div className={styles.stopped}>
      <h1>{title}</h1>
      <Notice tone={isElsewhere ? "info" : "fail"} role="alert" title={words.stops[stop.reason]}>
        {isElsewhere ? words.otherTab : <pre translate="no">{stop.message}</pre>}
      </Notice>
      <div className={styles.row}>
        <Button kind="primary" onClick={() => open(isElsewhere ? "newest" : "own")}>
          {isElsewhere ? words.continueHere : words.retry}
        </Button>
        {stop.reason === "no-attempt" && (
          <Button onClick={() => open("fresh")}>{consoleWords[locale].missions.again}</Button>
        )}
        {children}
      </div>
    </div>
  );
}
