import { ArrowDown, ArrowRight, Check, ChevronLeft, Play, Unplug } from "lucide";
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { chapterIds, type ChapterId, type FaultId } from "@/cluster/finale/protocol";
import { applyCommand } from "@/cluster/tours/apply/files";
import type { StepLink } from "@/lib/contract/track";
import { Button, type ButtonProps } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { MovingPicture } from "@/lib/ui/scene/moving-picture";
import { Stage } from "@/lib/ui/tour/stage";
import { closingId } from "./closing";
import { useFinale } from "./context";
import { RunDraftButton } from "./draft";
import { CodeExcerpt } from "./own-code";
import styles from "./player.module.css";
import { ProblemNotice } from "./problem-notice";
import { QuestionPanel, Verdict, type Prediction } from "./question-panel";
import { listStops, scriptOf } from "./script";
import { StartPanel, StopPanel } from "./stop-panel";
import type { Run } from "./use-run";

interface Props {
  readonly run: Run;
  readonly track: StepLink | undefined;
  /** The button that restarted the run is gone. */
  readonly takesFocus: boolean;
}

interface Position {
  readonly chapter: ChapterId;
  readonly step: number;
  readonly isForward: boolean;
}

/** The picture, the text of its current stop, and the controls. It moves only when the student asks. */
export function Player({ run, track, takesFocus }: Props): ReactNode {
  const { words, locale, running, restart } = useFinale();
  const { chapters, isBusy, failure } = run;
  const [position, setPosition] = useState<Position>({
    chapter: "apply",
    step: 0,
    isForward: false,
  });
  const [seen, setSeen] = useState<readonly ChapterId[]>([]);
  const { chapter, step, isForward } = position;
  const stops = listStops(chapters, chapter);
  const [predictions, setPredictions] = useState<Partial<Record<ChapterId, Prediction>>>({});
  const [needsAnswer, setNeedsAnswer] = useState(false);
  const [hasDraftFailed, setDraftFailed] = useState(false);
  const prediction = predictions[chapter];
  const isAsking = prediction !== undefined && !chapters[chapter];
  const script = useMemo(
    () => scriptOf(chapters, chapter, prediction, running?.files, locale),
    [chapters, chapter, prediction, running, locale],
  );
  const frames = script.scene.runs[0]!.frames;
  const stop = stops[step];
  const isLast = stop !== undefined && step === stops.length - 1;
  const problem = isLast ? chapters[chapter]?.problem : undefined;
  const hasEnded = !!failure || !run.questions;

  const picture = useRef<HTMLDivElement>(null);
  const main = useRef<HTMLButtonElement>(null);
  const questionPanel = useRef<HTMLDivElement>(null);
  useEffect(() => void (takesFocus && main.current?.focus()), [takesFocus]);
  const askedQuestion = isAsking ? prediction.question : undefined;
  useEffect(() => {
    if (!askedQuestion) return;
    questionPanel.current?.focus({ preventScroll: true });
    questionPanel.current?.scrollIntoView({ block: "nearest" });
  }, [askedQuestion]);

  function show(to: Position): void {
    setPosition(to);
    // On a phone, the student has scrolled past the picture to read the decisions.
    picture.current?.scrollIntoView({ block: "nearest" });
  }

  function goTo(to: number): void {
    show({ chapter, step: to, isForward: to === step + 1 });
    if (to > 0 && to === stops.length - 1) setSeen([...seen, chapter]);
  }

  function ask(id: FaultId): void {
    const question = run.questions![id];
    setPredictions({ ...predictions, [id]: { question, victim: question.victims[0]!.id } });
    setNeedsAnswer(false);
    setSeen(seen.filter((one) => one !== id));
    run.forget(id);
    setPosition({ chapter: id, step: 0, isForward: false });
  }

  function open(id: ChapterId): void {
    if (id === "apply" || chapters[id]) show({ chapter: id, step: 0, isForward: false });
    else ask(id);
  }

  async function causeFault({ victim, answer }: Prediction): Promise<void> {
    if (!answer) {
      setNeedsAnswer(true);
      questionPanel.current?.querySelector<HTMLElement>("[data-choices=answers] input")?.focus();
    } else if (await run.play({ chapter, victim })) {
      show({ chapter, step: 1, isForward: true });
    }
  }

  function mainAction(): ButtonProps {
    const withIcon = (icon: typeof Play, label: ReactNode): ReactNode => (
      <>
        <Icon of={icon} /> {label}
      </>
    );
    if (failure) return { children: words.failure.retry, onClick: () => restart() };
    if (isBusy) return { busy: true, children: chapters.apply ? words.running : words.booting };
    const onward = (): void => goTo(step + 1);
    if (isAsking) {
      const { action } = prediction.question.victims.find(({ id }) => id === prediction.victim)!;
      return {
        children: withIcon(Unplug, action[locale]),
        onClick: () => void causeFault(prediction),
      };
    }
    if (!stop && !prediction)
      return {
        children: withIcon(Play, <code translate="no">{applyCommand}</code>),
        onClick: onward,
      };
    if (!isLast) {
      const next = stops[step + 1]?.part;
      const label = next && next !== stop?.part ? words.nextPart(words.name(next)) : words.next;
      return { children: withIcon(ArrowRight, label), onClick: onward };
    }
    const fault = chapterIds.find((id) => id !== "apply" && id !== chapter && !seen.includes(id));
    if (fault && !hasEnded)
      return {
        children: withIcon(ArrowRight, words.nextPart(words.chapters[fault])),
        onClick: () => open(fault),
      };
    return { children: withIcon(ArrowDown, words.toClosing), onClick: showClosing };
  }

  return (
    <section className={styles.player}>
      <header className={styles.head}>
        <p>
          {track && (
            <>
              <Link href={track.href}>{track.label}</Link> ·{" "}
            </>
          )}
          {words.label}
        </p>
        <h1>{words.title}</h1>
        <RunDraftButton onFailure={() => setDraftFailed(true)} />
      </header>
      <div ref={picture} className={styles.picture}>
        <Stage
          caption={words.picture}
          strings={words.stage}
          isBroken={problem !== undefined}
          onSelect={goTo}
          {...{ script, step }}
        >
          <MovingPicture
            script={script.scene}
            frame={frames[step]!}
            previous={isForward ? frames[step - 1] : undefined}
          />
        </Stage>
      </div>
      <div className={styles.text} aria-live="polite">
        {failure && <Notice tone="fail" role="alert" title={words.failure[failure]} />}
        {hasDraftFailed && <Notice tone="fail" role="alert" title={words.draft.failed} />}
        {stop && (
          <StopPanel key={`${chapter} ${step}`} stop={stop}>
            {problem && <ProblemNotice problem={problem} />}
            {isLast && prediction && (
              <Verdict
                prediction={prediction}
                outcome={chapters[chapter]?.outcome}
                onRepeat={hasEnded || chapter === "apply" ? undefined : () => ask(chapter)}
              />
            )}
          </StopPanel>
        )}
        {!stop && prediction && (
          <QuestionPanel
            key={chapter}
            ref={questionPanel}
            title={words.chapters[chapter]}
            onChange={
              isAsking && !isBusy
                ? (next) => setPredictions({ ...predictions, [chapter]: next })
                : undefined
            }
            {...{ prediction, needsAnswer }}
          />
        )}
        {!stop && !prediction && <StartPanel />}
        {stop && <CodeExcerpt stop={stop} />}
      </div>
      <div className={styles.controls}>
        <Button
          iconOnly
          aria-label={words.back}
          aria-disabled={step === 0}
          onClick={() => step > 0 && goTo(step - 1)}
        >
          <Icon of={ChevronLeft} />
        </Button>
        <Button ref={main} kind="primary" data-main {...mainAction()} />
      </div>
      <div className={styles.chapters} role="group" aria-label={words.chapters.label}>
        {chapterIds.map((id) => {
          const isOff = !chapters[id] && (isBusy || hasEnded);
          const isSeen = seen.includes(id) && !chapters[id]?.problem;
          return (
            <button
              key={id}
              type="button"
              aria-current={id === chapter}
              aria-disabled={isOff}
              onClick={() => isOff || open(id)}
            >
              <Icon of={isSeen ? Check : id === "apply" ? Play : Unplug} size={15} />
              {words.chapters[id]}
              {isSeen && <VisuallyHidden>{` (${words.chapters.seen})`}</VisuallyHidden>}
            </button>
          );
        })}
      </div>
    </section>
  );
}

function showClosing(): void {
  const closing = document.getElementById(closingId);
  closing?.focus({ preventScroll: true });
  closing?.scrollIntoView();
}
