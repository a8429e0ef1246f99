import { ArrowDown, ArrowRight, ChevronLeft, Play } from "lucide";
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { firstChapter } from "@/cluster/finale/outline";
import { Button, type ButtonProps } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { MovingPicture } from "@/lib/ui/scene/moving-picture";
import { openPage } from "@/lib/ui/shell/open-page";
import { Stage } from "@/lib/ui/tour/stage";
import { ChapterBar, iconOf } from "./chapter-bar";
import { closingId } from "./closing";
import { useFinale } from "./context";
import { RunDraftButton } from "./draft";
import { CodeExcerpt } from "./own-code";
import styles from "./player.module.css";
import { ProblemNotice } from "./problem-notice";
import { QuestionPanel, Verdict, type Prediction } from "./question-panel";
import { listStops, scriptOf } from "./script";
import type { EndedTrack } from "./services";
import { StartPanel, StopPanel } from "./stop-panel";
import { useChapterInUrl } from "./use-chapter-in-url";
import type { Run } from "./use-run";

interface Props {
  readonly run: Run;
  readonly track: EndedTrack | undefined;
  /** The button that restarted the run is gone. */
  readonly takesFocus: boolean;
}

interface Position {
  readonly chapter: string;
  readonly step: number;
  readonly isForward: boolean;
}

/** The picture, the text of its current stop, and the controls. It moves only when the student asks. */
export function Player({ run, track, takesFocus }: Props): ReactNode {
  const { outline, words, locale, running, restart } = useFinale();
  const { chapters, isBusy, failure } = run;

  const [position, setPosition] = useState<Position>({
    chapter: firstChapter,
    step: 0,
    isForward: false,
  });
  const [seen, setSeen] = useState<readonly string[]>([]);
  const { chapter, step, isForward } = position;
  const current = outline.chapters.find(({ id }) => id === chapter)!;
  const stops = listStops(chapters, chapter);

  const [predictions, setPredictions] = useState<Partial<Record<string, Prediction>>>({});
  const [needsAnswer, setNeedsAnswer] = useState(false);
  const [hasDraftFailed, setDraftFailed] = useState(false);
  const [refusal, setRefusal] = useState<{ reason: string; position: Position }>();

  const prediction = predictions[chapter];
  const isAsking = prediction !== undefined && !chapters[chapter];
  const script = useMemo(
    () => scriptOf(chapters, chapter, prediction, { outline, files: running?.files, locale }),
    [chapters, chapter, prediction, outline, running, locale],
  );
  const frames = script.scene.runs[0]!.frames;
  const stop = stops[step];
  const isLast = stop !== undefined && step === stops.length - 1;
  const problem = isLast ? chapters[chapter]?.problem : undefined;
  const canAsk = (id: string): boolean => !failure && !!run.questions?.[id];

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

  useChapterInUrl(chapter, {
    isReady: firstChapter in chapters,
    resume(id) {
      // A run that the student has restarted begins with its first chapter.
      if (!takesFocus && outline.chapters.some((one) => one.id === id) && canAsk(id)) ask(id);
    },
  });

  function show(to: Position): void {
    setPosition(to);
    // On a phone, the student has scrolled past the picture to read the decisions.
    picture.current?.scrollIntoView({ block: "nearest" });
  }

  function goTo(to: number): void {
    show({ chapter, step: to, isForward: to === step + 1 });
    if (to > 0 && to === stops.length - 1) setSeen([...seen, chapter]);
  }

  function ask(id: string): void {
    const question = run.questions![id]!;
    setPredictions({ ...predictions, [id]: { question, victim: question.victims[0]!.id } });
    setNeedsAnswer(false);
    setSeen(seen.filter((one) => one !== id));
    run.forget(id);
    setPosition({ chapter: id, step: 0, isForward: false });
  }

  function open(id: string): void {
    if (id === firstChapter || chapters[id]) show({ chapter: id, step: 0, isForward: false });
    else ask(id);
  }

  async function playChapter({ victim, answer }: Prediction): Promise<void> {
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
    if (isBusy)
      return { busy: true, children: chapters[firstChapter] ? words.running : words.booting };

    const onward = (): void => goTo(step + 1);
    if (isAsking) {
      const { action } = prediction.question.victims.find(({ id }) => id === prediction.victim)!;
      return {
        children: withIcon(iconOf(current), action[locale]),
        onClick: () => void playChapter(prediction),
      };
    }
    if (!stop && !prediction) {
      return {
        children: withIcon(Play, <code translate="no">{outline.command}</code>),
        onClick: onward,
      };
    }
    if (!isLast) {
      const next = outline.parts.find(({ id }) => id === stops[step + 1]?.part);
      const label = next && next.id !== stop?.part ? words.nextPart(words.name(next)) : words.next;
      return { children: withIcon(ArrowRight, label), onClick: onward };
    }

    const asked = outline.chapters.filter(({ id }) => !track?.chapter || id === track.chapter);
    const unseen = asked.find(({ id }) => id !== chapter && !seen.includes(id) && canAsk(id));
    if (unseen) {
      return {
        children: withIcon(ArrowRight, words.nextPart(unseen.label[locale])),
        onClick: () => open(unseen.id),
      };
    }

    if (!track) return { children: withIcon(ArrowDown, words.toParts), onClick: showClosing };
    const { label, href } = track.summary;
    return { children: withIcon(ArrowRight, label), onClick: () => openPage(href) };
  }

  return (
    <section className={styles.player} data-finale={outline.id}>
      <header className={styles.head}>
        <p>
          {track && (
            <>
              <Link href={track.href}>{track.label}</Link> ·{" "}
            </>
          )}
          {words.label}
        </p>
        <h1>{outline.title[locale]}</h1>
        <RunDraftButton
          onUnchanged={() => setRefusal({ reason: words.draft.same, position })}
          onFailure={() => setDraftFailed(true)}
        />
      </header>
      <div ref={picture} className={styles.picture}>
        <Stage
          caption={words.picture}
          strings={words.stage}
          isBroken={problem !== undefined}
          onSelect={goTo}
          script={script}
          step={step}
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
        {refusal?.position === position && (
          <div ref={reveal} className={styles.refusal}>
            <Notice tone="info">{refusal.reason}</Notice>
          </div>
        )}
        {stop && (
          <StopPanel key={`${chapter} ${step}`} stop={stop}>
            {problem && <ProblemNotice problem={problem} />}
            {isLast && prediction && (
              <Verdict
                chapter={current}
                prediction={prediction}
                outcome={chapters[chapter]?.outcome}
                onRepeat={canAsk(chapter) ? () => ask(chapter) : undefined}
              />
            )}
          </StopPanel>
        )}
        {!stop && prediction && (
          <QuestionPanel
            key={chapter}
            ref={questionPanel}
            chapter={current}
            onChange={
              isAsking && !isBusy
                ? (next) => setPredictions({ ...predictions, [chapter]: next })
                : undefined
            }
            prediction={prediction}
            needsAnswer={needsAnswer}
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
      <ChapterBar
        run={run}
        seen={seen}
        current={chapter}
        onOpen={open}
        onRefuse={(reason) => setRefusal({ reason, position })}
      />
    </section>
  );
}

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: "nearest" });

function showClosing(): void {
  const closing = document.getElementById(closingId);
  closing?.focus({ preventScroll: true });
  closing?.scrollIntoView();
}
