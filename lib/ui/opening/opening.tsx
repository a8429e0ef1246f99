"use client";
import { ArrowRight, Play, Square } from "lucide";
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { causeOf } from "@/lib/contract/language-hint";
import { sameFiles } from "@/lib/contract/report";
import { computeStatus } from "@/lib/contract/stage-status";
import type { NextAction } from "@/lib/contract/track";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { FailureMessage } from "../primitives/failure-message";
import { PassedTests } from "../figure/passed-tests";
import { Button } from "../primitives/button";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";
import { LinkButton } from "../primitives/link-button";
import { findStoppedTest } from "../values/inspected-test";
import { useLessonValues } from "../values/use-lesson-values";
import { useFiles } from "../workspace/context";
import { createFileStore } from "../workspace/file-store";
import { lastRun } from "../workspace/run-state";
import type { WorkspaceLab, WorkspaceServices } from "../workspace/types";
import { useDrafts, useDraftStatus } from "../workspace/use-drafts";
import { commandOf, useIsMac, useKeys } from "../workspace/use-keyboard";
import { useRun } from "../workspace/use-run";
import styles from "./opening.module.css";
import { SmallEditor } from "./small-editor";
import { AtLine, type ShownTest, Stopped, Tests } from "./tests";
import type { OpeningMessages } from "./messages";

export interface OpeningProps {
  readonly lab: WorkspaceLab;
  readonly services: WorkspaceServices;
  readonly locale: Locale;
  readonly words: OpeningMessages;
  readonly labHref: string;
  /** The reader's next step, unless it is in this lab. */
  readonly next: NextAction | undefined;
  /** The page of the TypeScript primer, if the course has that lesson. */
  readonly primer: string | undefined;
  readonly steps: readonly {
    readonly test: string;
    readonly task: ReactNode;
    readonly hint: ReactNode;
  }[];
  readonly done: ReactNode;
  readonly figure: ReactNode;
}

/**
 * A lab's first stage, at the top of its lesson. It shares the lab's draft, runs and finished
 * stages, so the work continues in the lab.
 */
export function Opening({
  lab,
  services,
  locale,
  words,
  labHref,
  next,
  primer,
  steps,
  done,
  figure,
}: OpeningProps) {
  const path = lab.files[0]?.path ?? "";
  const { files, drafts, run, start } = useWork(lab, services);
  const draftStatus = useDraftStatus(services.drafts);
  const text = useFiles(files);
  const mac = useIsMac();
  const keys = useKeys();
  const taskId = useId();

  const latestRun = lastRun(run.state);
  const report = latestRun?.report;
  const tests = lab.tests
    .filter(({ group, hidden }) => group === lab.groups[0]?.id && !hidden)
    .map(({ id, title }): ShownTest => {
      const result = report?.tests.find((test) => test.id === id);
      return {
        id,
        title: title[locale],
        status: result?.status ?? "not-run",
        failure: result?.failure,
      };
    });
  const passed = new Set(
    report?.tests.flatMap(({ id, status }) => (status === "passed" ? [id] : [])),
  );
  const passedCount = tests.filter(({ id }) => passed.has(id)).length;
  const isDone = passedCount === tests.length;
  const status = computeStatus({ stages: lab.groups }, run.evidence ?? []);
  const hasLaterStages = status.done.some((id) => id !== lab.groups[0]?.id);

  // A typing error stops the run before its tests. That is no reason to go back to the first step.
  const firstUnpassedStep = steps.find(({ test }) => !passed.has(test)) ?? steps.at(-1);
  const stepFailure = tests.find(({ id }) => id === firstUnpassedStep?.test)?.failure;
  const stepMessage = stepFailure?.message?.[locale];
  const [{ step, firstWhy }, setStep] = useState({
    step: firstUnpassedStep,
    firstWhy: stepMessage,
  });
  if (!report?.stop && step !== firstUnpassedStep)
    setStep({ step: firstUnpassedStep, firstWhy: stepMessage });
  // A step that now fails for another reason is partly done, so its test says better what is left.
  const remainingWork = stepMessage !== firstWhy && !stepFailure?.at ? stepMessage : undefined;

  const running = run.state.phase === "running";
  const isCurrent = latestRun !== undefined && sameFiles(latestRun.files, text);
  const failure = tests.find(({ status }) => status === "failed")?.failure;
  const trouble = report?.stop ?? failure;
  const at = trouble && (causeOf(trouble)?.at ?? trouble.at ?? trouble.habits?.[0]?.at);
  const fillCounts = (text: string) => fill(text, { passed: passedCount, total: tests.length });
  // Some tests pass on the starter, so success begins with the first step's.
  const hasProgress = !report?.stop && passed.has(steps[0]?.test ?? "");
  const statusText =
    running || !latestRun || report?.stop
      ? ""
      : isCurrent
        ? fillCounts(words.progress)
        : words.stale;

  const shownTest = tests.find(({ status }) => status === "failed") ?? tests.at(-1);
  const result = report?.stop
    ? findStoppedTest(report)
    : report?.tests.find(({ id }) => id === shownTest?.id);
  const values = useLessonValues({
    inspect: services.debugging.inspect,
    test: latestRun &&
      result && {
        files: latestRun.files,
        seed: latestRun.report.seed,
        stop: latestRun.report.stop,
        result,
      },
    title: tests.find(({ id }) => id === result?.id)?.title,
    file: path,
    isStale: !isCurrent,
    onRun: start,
    locale,
  });

  function onKeyDown(event: KeyboardEvent): void {
    const command = commandOf(event.nativeEvent, true, mac);
    if (command === "run") start();
    else if (command === "stop") run.stop();
    else if (command === "save") void services.drafts.flush();
    else return;
    event.preventDefault();
  }

  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- shortcuts of the editor and the buttons inside
    <section className={styles.opening} aria-label={words.label} onKeyDown={onKeyDown}>
      <div className={styles.work}>
        <div id={taskId} className={styles.task} data-done={isDone || undefined} aria-live="polite">
          {isDone ? (
            <>
              <p>
                <b>{words.stageDone}</b>
                {locale !== "zh" && " "}
                {next?.finished ?? (hasLaterStages ? words.further : done)}
              </p>
              <LinkButton kind="primary" data-next-step="" href={next?.href ?? labHref}>
                {next?.label ?? words.goOn} <Icon of={ArrowRight} />
              </LinkButton>
            </>
          ) : (
            <p>
              {hasProgress && <b className={styles.going}>{fillCounts(words.going)}</b>}
              {hasProgress && locale !== "zh" && " "}
              {hasProgress && remainingWork ? <FailureMessage text={remainingWork} /> : step?.task}
            </p>
          )}
        </div>
        <div translate="no" className="notranslate">
          <SmallEditor
            files={files}
            path={path}
            label={words.code}
            readonly={!drafts.loaded || draftStatus.conflict !== undefined}
            describedBy={taskId}
            marks={values.marks}
            markedLine={isCurrent && at?.file === path ? at.line : undefined}
          />
        </div>
        <div className={styles.bar}>
          <Button
            kind={isDone ? "secondary" : "primary"}
            className={styles.run}
            aria-keyshortcuts="Control+Enter"
            title={keys("Mod", "Enter")}
            onClick={running ? run.stop : start}
          >
            <Icon of={running ? Square : Play} /> {running ? words.cancel : words.run}
          </Button>
          <p className={styles.news}>
            <span role="status" className={hasProgress && isCurrent ? styles.going : undefined}>
              {statusText}
            </span>
            {!latestRun && <span className={styles.here}>{words.here}</span>}
          </p>
          {(!isDone || next) && <Link href={labHref}>{isDone ? words.goOn : words.toLab}</Link>}
        </div>
        {!running && report?.stop && (
          <Stopped stop={report.stop} locale={locale} words={words} primer={primer} />
        )}
        {!running && !report?.stop && failure && (
          <AtLine failure={failure} locale={locale} words={words} primer={primer} />
        )}
        {values.panel}
        {draftStatus.conflict && <p className={styles.problem}>{words.conflict}</p>}
        {draftStatus.state === "failed" && <p className={styles.problem}>{words.unsaved}</p>}
        <noscript>
          <p className={styles.problem}>{words.noScript}</p>
        </noscript>
        {!isDone && step && (
          <div className={styles.hint}>
            <details key={step.test}>
              <summary>{words.hint}</summary>
              <p>{step.hint}</p>
            </details>
            {primer && <Link href={primer}>{words.primer}</Link>}
          </div>
        )}
      </div>
      <div className={styles.outcome}>
        <PassedTests value={passed}>{figure}</PassedTests>
        <Tests tests={tests} locale={locale} words={words} />
      </div>
    </section>
  );
}

/** The lab's files, bound to its draft, and runs of them. */
function useWork(lab: WorkspaceLab, services: WorkspaceServices) {
  const [files] = useState(() =>
    createFileStore(
      lab.starter,
      new Set(lab.files.flatMap(({ path, readonly }) => (readonly ? [path] : []))),
      lab.given,
      lab,
    ),
  );
  const drafts = useDrafts(services.drafts, files);
  // This page links to the lab as the next step, so the lab must not offer the next stage again.
  const run = useRun(lab, services, files, false);
  // Run may be pressed before the draft is there. It then runs the draft, not the starter.
  const isRunPending = useRef(false);
  const startRun = run.start;
  useEffect(() => {
    if (!drafts.loaded || !isRunPending.current) return;
    isRunPending.current = false;
    startRun();
  }, [drafts.loaded, startRun]);
  const start = () => (drafts.loaded ? startRun() : void (isRunPending.current = true));
  return { files, drafts, run, start };
}
