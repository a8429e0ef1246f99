"use client";
import { CircleCheck, Play, Square } from "lucide";
import { type KeyboardEvent, useId } from "react";
import { exerciseFile } from "@/lib/contract/exercise";
import type { WorkItems } from "@/lib/contract/work-items";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/exercise";
import { SmallEditor } from "../opening/small-editor";
import { Button } from "../primitives/button";
import { Icon } from "../primitives/icon";
import { useLessonValues } from "../values/use-lesson-values";
import { CodeNotices, UnclaimedNotice } from "../workspace/item-notices";
import { commandOf, useIsMac, useKeys } from "../workspace/use-keyboard";
import { Checks } from "./checks";
import styles from "./exercise.module.css";
import { ExerciseResult, type StopMessages } from "./outcome";
import { Timeline } from "./timeline";
import { useExercise, type ExerciseGrader } from "./use-exercise";
import { useSavedExercise } from "./use-saved-exercise";
import type { ExerciseView } from "./view";

export interface ExerciseProps {
  readonly view: ExerciseView;
  /** The name under which the browser keeps the reader's work. Without it, nothing is kept. */
  readonly name: string | undefined;
  readonly items: WorkItems;
  readonly grader: ExerciseGrader;
  readonly locale: Locale;
  readonly stops: StopMessages;
}

/** A task, a small editor, and the checks that the code has to pass. */
export function Exercise({ view, name, items, grader, locale, stops }: ExerciseProps) {
  const words = messages[locale];
  const saved = useSavedExercise(items, name, view.starter);
  const { files, isLoaded, isSolved, itemKey } = saved;
  const { text, phase, last: lastRun, start, stop } = useExercise(saved, view, grader);
  const mac = useIsMac();
  const keys = useKeys();
  const titleId = useId();
  const taskId = useId();

  const isRunning = phase === "loading" || phase === "running";
  const isStale = lastRun !== undefined && lastRun.text !== text;
  const canUndo = files.replaced() !== undefined && [view.starter, view.answer].includes(text);
  const statusByPhase = {
    idle: isStale ? words.stale : "",
    loading: words.firstRun,
    running: words.running,
    unavailable: words.notLoaded,
  };

  const values = useLessonValues({
    inspect: grader.inspect,
    test: lastRun?.test,
    file: exerciseFile,
    isStale,
    onRun: start,
    locale,
  });

  function onKeyDown(event: KeyboardEvent): void {
    const command = commandOf(event.nativeEvent, true, mac);
    if (command === "run") start();
    else if (command === "stop") stop();
    else if (command !== "save") return;
    event.preventDefault();
  }

  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- shortcuts of the editor and the buttons inside
    <section aria-labelledby={titleId} data-exercise={view.id} onKeyDown={onKeyDown}>
      <div className={styles.task}>
        <p className={styles.title}>
          <span id={titleId}>
            <span>{words.label} ·</span> {view.title}
          </span>
          {isSolved && (
            <span className={styles.solved}>
              <Icon of={CircleCheck} size={16} /> {words.solved}
            </span>
          )}
        </p>
        <div id={taskId}>{view.task}</div>
      </div>
      <pre translate="no" className={styles.listing}>
        {text}
      </pre>
      <div translate="no" className={`notranslate ${styles.editor}`} onFocus={() => grader.warm()}>
        <SmallEditor
          files={files}
          path={exerciseFile}
          label={words.code(view.title)}
          readonly={!isLoaded}
          describedBy={taskId}
          marks={values.marks}
          markedLine={isStale ? undefined : lastRun?.result.at?.line}
        />
      </div>
      <CodeNotices items={items} itemKey={itemKey} locale={locale} />
      {name && <UnclaimedNotice items={items} prefix={itemKey} locale={locale} />}
      <div className={styles.bar}>
        <Button
          kind="primary"
          size="small"
          disabled={!isLoaded}
          aria-keyshortcuts="Control+Enter"
          title={keys("Mod", "Enter")}
          onClick={isRunning ? stop : start}
        >
          <Icon of={isRunning ? Square : Play} /> {isRunning ? words.stop : words.run}
        </Button>
        <p role="status">{statusByPhase[phase]}</p>
        <noscript>{words.noScript}</noscript>
        {(canUndo || text !== view.starter) && (
          <Button
            kind="quiet"
            size="small"
            onClick={() => (canUndo ? files.undo() : files.replace({}, "reset"))}
          >
            {canUndo ? words.undo : words.reset}
          </Button>
        )}
      </div>
      <div aria-live="polite">
        {lastRun && (
          <ExerciseResult
            key={lastRun.number}
            run={lastRun}
            mistakes={view.mistakes}
            locale={locale}
            stops={stops}
          />
        )}
      </div>
      {values.panel}
      {lastRun && <Timeline key={lastRun.number} spans={lastRun.result.spans} locale={locale} />}
      <Checks script={view.checks} results={lastRun?.result.checks ?? []} locale={locale} />
      <details className={styles.answer}>
        <summary>{words.showAnswer}</summary>
        {view.shownAnswer}
        <Button
          size="small"
          disabled={!isLoaded}
          onClick={() => files.replace({ [exerciseFile]: view.answer }, "restore")}
        >
          {words.useAnswer}
        </Button>
      </details>
    </section>
  );
}
