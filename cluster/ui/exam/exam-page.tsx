// @browserOnlyImports
import { useEffect, useState, useSyncExternalStore, type ReactNode } from "react";
import type { ExamResults } from "@/lib/contract/exam";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { ClusterServices } from "../store/services";
import type { SourceServices } from "../source/services";
import styles from "./exam.module.css";
import { Lobby } from "./lobby";
import { IsProblemSet, problemSetWords, useExamWords } from "./problem-set-words";
import { Results } from "./results";
import { SaveNotice, type SittingProps } from "./save-status";
import type { ExamServer } from "./services";
import { SittingStore } from "./sitting-store";
import { takeFocus } from "./take-focus";
import { Workspace } from "./workspace";

export interface ExamPageProps {
  readonly locale: Locale;
  readonly title: string;
  readonly back: { readonly href: string; readonly label: string };
  /** The page with a student's score and their comments on it. */
  readonly commentsHref?: string | undefined;
  /** The help that a problem set offers below a question. */
  readonly renderHelp?: ((taskId: string) => ReactNode) | undefined;
  readonly server: ExamServer;
  readonly services: ClusterServices;
  readonly source: SourceServices;
  /** The exam belongs to no class, and runs only in this browser. */
  readonly isPractice?: boolean;
  readonly isProblemSet?: boolean;
  /** Suggests what to do next, below the results. */
  readonly afterResults?: (results: ExamResults) => ReactNode;
}

/** Brings the cluster's files into the browser's cache, so that a first mission can open without a connection. */
async function preloadCluster(services: ClusterServices): Promise<void> {
  const sandbox = services.openSandbox();
  await Promise.allSettled([sandbox.call({ type: "load" }), import("../console/screen")]);
  sandbox.close();
}

/** An exam or a problem set, from the wait until it opens to its results. */
export function ExamPage(props: ExamPageProps) {
  return (
    <IsProblemSet value={props.isProblemSet ?? false}>
      <Sitting {...props} />
    </IsProblemSet>
  );
}

function Sitting(props: ExamPageProps) {
  const { locale, back, server, services, source, isPractice = false } = props;
  const words = useExamWords(locale);
  const [store] = useState(() => new SittingStore(server));
  const state = useSyncExternalStore(store.subscribe, store.state, store.state);
  useEffect(() => store.watch(), [store]);
  const { standing, phase, tasks, isOffline, refusal } = state;
  const hasMissions = tasks?.some(({ kind }) => kind === "mission") ?? false;
  useEffect(() => {
    if (hasMissions) void preloadCluster(services);
  }, [hasMissions, services]);
  const sitting = { store, state, locale, isPractice, isGuest: services.isGuest() };

  if (standing && phase === "running" && tasks?.length) {
    return (
      <Workspace
        key={standing.sittingId}
        {...sitting}
        standing={standing}
        tasks={tasks}
        services={services}
        source={source}
        renderHelp={props.renderHelp}
      />
    );
  }
  const isLoading = !standing || phase === "running";
  return (
    <div className={styles.sheet}>
      <Link href={back.href}>{back.label}</Link>
      <h1>{props.title}</h1>
      {standing?.kind === "trial" && <Notice tone="info">{words.trial}</Notice>}
      {isLoading && (
        <p role="status">{isOffline ? words.unavailable : !refusal && words.loading}</p>
      )}
      {standing && (phase === "waiting" || phase === "ready") && (
        <Lobby {...sitting} standing={standing} />
      )}
      {phase === "missed" && <p>{words.missed}</p>}
      {phase === "ended" && <Ended {...sitting} />}
      {phase === "ended" && state.results && props.afterResults?.(state.results)}
      {(phase === "ended" || phase === "missed") && props.commentsHref && (
        <Link href={props.commentsHref}>{words.ask}</Link>
      )}
      <SaveNotice {...sitting} />
    </div>
  );
}

function Ended({ store, state, locale, isPractice }: SittingProps) {
  const words = useExamWords(locale);
  const { standing, results, hasUnsent, isOffline, refusal } = state;
  const isScoring = isPractice || (standing?.hasReview && !state.offersResults);
  return (
    <>
      <p ref={takeFocus} tabIndex={-1} className={styles.lead}>
        {standing?.isHandedIn ? words.handedIn : words.timeUp}
      </p>
      {results ? (
        <Results results={results} locale={locale} isPractice={isPractice} />
      ) : (
        <div role="status" className={styles.stack}>
          {hasUnsent ? (
            !isOffline && !refusal && <StatusMark status="running">{words.saving}</StatusMark>
          ) : isScoring ? (
            <StatusMark status="running">
              {isOffline ? words.unavailable : words.scoring}
            </StatusMark>
          ) : (
            !refusal && <StatusMark status="passed">{words.allReceived}</StatusMark>
          )}
          {state.offersResults ? (
            <>
              <p>{problemSetWords[locale].showAnswersNote}</p>
              <Button onClick={() => void store.showResults()}>
                {problemSetWords[locale].showAnswers}
              </Button>
            </>
          ) : (
            !isScoring && <p>{words.resultsLater[standing?.reviewPolicy ?? "after-close"]}</p>
          )}
        </div>
      )}
      {(isPractice ? results || isOffline : standing?.kind === "trial") && (
        <div className={styles.row}>
          <Button onClick={() => void store.discard()}>
            {isPractice ? words.practice.again : words.sitAgain}
          </Button>
          {isPractice && <span className={styles.note}>{words.practice.againNote}</span>}
        </div>
      )}
    </>
  );
}
