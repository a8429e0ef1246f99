import { Lightbulb } from "lucide";
import { useCallback, useEffect, useRef, useState, type ReactNode } from "react";
import { copyText } from "@/lib/browser/copy-text";
import type { MissionParts } from "@/lib/contract/mission";
import { answerFor, fill, type Variant } from "@/lib/contract/mission-variant";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { DiagnosisPanel } from "./diagnosis/diagnosis-panel";
import { Alert } from "./incident/alert";
import { Dashboard } from "./incident/dashboard";
import { fetchMissionPart, type LinkedMission } from "../common/mission-data";
import { missionMarkup } from "../common/mission-markup";
import { PreventionSection, RealOutage } from "./prevention/prevention-section";
import { FixReviewSummary } from "./fix-review/summary";
import { FixReviewNotice, FixReviewProgress } from "./fix-review/progress";
import styles from "../common/console.module.css";
import { Goals } from "../console/goals";
import { useIsStacked } from "../console/layout";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

interface Props extends PanelProps {
  readonly mission: LinkedMission;
  readonly variant: Variant;
  /** Starts the mission on a new seed. An assigned mission has only its own seed. */
  readonly onOtherVariant?: () => void;
  /** An exam offers no hints, lesson, solution or debrief. */
  readonly isExam?: boolean;
  /** Leaves out the row about variants. */
  readonly isBasic?: boolean;
  /** Goes below the alert, and below the story of a real outage. */
  readonly advice?: ReactNode;
  /** Goes below the story and the hints. */
  readonly children?: ReactNode;
}

/** A part of a mission, which is fetched only on request. The server may refuse it. */
function usePart<P extends keyof MissionParts>(mission: LinkedMission, part: P) {
  const [result, setResult] = useState<{ value?: MissionParts[P]; problem?: string }>({});
  const load = useCallback(async (): Promise<MissionParts[P] | undefined> => {
    try {
      const value = await fetchMissionPart(mission, part);
      setResult({ value });
      return value;
    } catch (error) {
      setResult({ problem: (error as Error).message });
      return undefined;
    }
  }, [mission, part]);
  return { ...result, load };
}

/** A mission's alert, story, dashboard, hints, solution and debrief. Key it by the state's `visit`. */
export function MissionPanel(props: Props) {
  const { store, state, locale, mission, variant, onOtherVariant, isExam, advice, children } =
    props;
  const isPractice = onOtherVariant !== undefined;
  const words = consoleWords[locale].missions;
  const shownHints = state.notes.hints;
  const [showsSolution, setShowsSolution] = useState(false);
  const [copyMessage, setCopyMessage] = useState("");
  const { load: loadHints, ...hints } = usePart(mission, "hints");
  const { load: loadAnswer, ...answerPart } = usePart(mission, "answer");
  const answer = answerPart.value && answerFor(answerPart.value, variant);
  const refusal = answerPart.value?.refusal?.[locale];
  const isPassed = state.status?.grade?.verdict === "passed";
  const awaitsDiagnosis = state.status?.grade?.awaitsDiagnosis ?? false;
  const hasMoreHints = !hints.value || shownHints < hints.value.length;

  useEffect(() => {
    if (isPassed && !isExam) void loadAnswer();
  }, [isPassed, isExam, loadAnswer]);

  // A new attempt to verify may mean that the network is back, so a failed request is repeated.
  const lacksDebrief = isPassed && !isExam && answerPart.problem !== undefined;
  const verificationState = state.verification?.state;
  useEffect(() => {
    if (lacksDebrief) void loadAnswer();
  }, [lacksDebrief, loadAnswer, verificationState]);

  const lacksHints = shownHints > 0 && !hints.value;
  useEffect(() => {
    if (lacksHints) void loadHints();
  }, [lacksHints, loadHints]);

  // A hint or solution may appear below the visible part of the tab. Those of a resumed attempt don't scroll it.
  const hasAsked = useRef(false);
  const scrollIntoViewIfAsked = useCallback((element: HTMLElement | null) => {
    if (hasAsked.current) element?.scrollIntoView({ block: "nearest" });
  }, []);

  /** A hint counts only once it can be shown, because the server may withhold it. */
  async function showHint(): Promise<void> {
    hasAsked.current = true;
    const all = hints.value ?? (await loadHints());
    if (all && !lacksHints && shownHints < all.length) store.note({ hints: shownHints + 1 });
  }

  const top = useRef<HTMLDivElement>(null);
  const hasDebrief = isPassed && answer !== undefined;
  const reviewState = state.status?.grade?.review?.state;

  useEffect(() => {
    if ((hasDebrief || reviewState) && !awaitsDiagnosis)
      top.current?.parentElement?.scrollTo({ top: 0 });
  }, [hasDebrief, reviewState, awaitsDiagnosis]);

  const isStacked = useIsStacked();
  // A long story would push the live graph out of view. A phone has room only for the story.
  const isGraphFirst = !isStacked && !isPassed;
  const prevention = isPassed && !isExam ? answer?.prevention : undefined;

  return (
    <div ref={top} className={styles.story}>
      <Alert state={state} locale={locale} />
      {prevention && (
        <RealOutage store={store} state={state} locale={locale} prevention={prevention} />
      )}
      {isGraphFirst && <Dashboard store={store} state={state} locale={locale} only="graph" />}
      {advice}
      <FixReviewProgress state={state} locale={locale} />
      {!awaitsDiagnosis && (
        <FixReviewSummary state={state} locale={locale} solution={answer?.solution ?? []} />
      )}
      {isPassed && answer && (
        <section className={styles.debrief} aria-label={words.debrief}>
          <h2>{words.debrief}</h2>
          {missionMarkup(answer.debrief[locale], locale)}
        </section>
      )}
      {prevention && (
        <PreventionSection store={store} state={state} locale={locale} prevention={prevention} />
      )}
      {missionMarkup(variant.story[locale], locale)}
      <FixReviewNotice state={state} locale={locale} />
      <DiagnosisPanel key={state.boots} store={store} state={state} locale={locale} />
      <Dashboard
        store={store}
        state={state}
        locale={locale}
        only={isGraphFirst ? "pods" : undefined}
      />
      {isStacked && <Goals state={state} locale={locale} isCopy />}
      <div className={styles.hints} aria-live="polite">
        {fill(hints.value ?? [], variant.values)
          .slice(0, shownHints)
          .map(({ title, body }) => (
            <section key={title.en} ref={scrollIntoViewIfAsked}>
              <h2>{title[locale]}</h2>
              {missionMarkup(body[locale], locale)}
            </section>
          ))}
      </div>
      {hints.problem && (
        <Notice tone="warn" role="alert" title={words.hintsUnavailable}>
          {hints.problem}
        </Notice>
      )}
      {answerPart.problem && (showsSolution || (isPassed && isPractice)) && (
        <Notice tone="warn" role="alert" title={words.answerUnavailable}>
          {answerPart.problem}
        </Notice>
      )}
      {showsSolution && refusal && <Notice tone="info" role="status" title={refusal} />}
      {showsSolution && answer && !refusal && (
        <>
          <pre translate="no" ref={scrollIntoViewIfAsked}>
            {answer.solution.join("\n")}
          </pre>
          {isPractice && !state.isBranch && (
            <div className={styles.row}>
              <Button size="small" onClick={() => store.boot(state.bootConfig, answer.solution)}>
                {words.play}
              </Button>
              <span className={styles.note}>{words.playNote}</span>
            </div>
          )}
        </>
      )}
      {children}
      {isPractice && !props.isBasic && (
        <div className={styles.more}>
          <span role="status" className={styles.note}>
            {copyMessage || words.seed(variant.seed)}
          </span>
          {!state.isBranch && (
            <Button size="small" kind="quiet" onClick={onOtherVariant}>
              {words.variant}
            </Button>
          )}
          <Button
            size="small"
            kind="quiet"
            onClick={() =>
              void copyText(location.href).then((ok) =>
                setCopyMessage(ok ? words.copied : words.notCopied),
              )
            }
          >
            {words.share}
          </Button>
        </div>
      )}
      {!isExam && (
        <div className={styles.help} data-passed={isPassed}>
          <Button size="small" aria-disabled={!hasMoreHints} onClick={() => void showHint()}>
            <Icon of={Lightbulb} />
            {!hasMoreHints ? words.noHints : hints.value ? words.nextHint : words.hint}
          </Button>
          <Link href={`/${locale}/learn/${mission.lesson}`}>{words.lesson}</Link>
          <button
            type="button"
            className={styles.lastResort}
            aria-expanded={showsSolution}
            onClick={() => {
              hasAsked.current = true;
              setShowsSolution(!showsSolution);
              if (!answer || refusal) void loadAnswer();
              if (!showsSolution) void store.gate.reveal();
            }}
          >
            {showsSolution ? words.hideSolution : words.solution}
          </button>
        </div>
      )}
    </div>
  );
}
