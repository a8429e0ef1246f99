"use client";
import { Columns2, Lightbulb } from "lucide";
import { type ReactNode, useMemo } from "react";
import { hintCounts, itemPrefix } from "@/lib/contract/work-items";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./guide.module.css";
import {
  carryOverHintCounts,
  hintStages,
  hintThresholds,
  hintTitle,
  type HintStage,
} from "./hint-stages";
import { useItems } from "./use-items";
import { Icon } from "../primitives/icon";

export interface Hint {
  readonly title: string;
  readonly isAdded?: boolean | undefined;
  readonly body: ReactNode;
}

/** Hints one by one, a few steps for each stage. What was opened stays open. */
export function Hints({ hints }: { readonly hints: readonly Hint[] }) {
  const t = useWords();
  const { lab, services, showDialog } = useWorkspace();
  const stages = useMemo(() => hintStages(hints), [hints]);
  const key = itemPrefix.hints + lab.id;
  const { texts, problems } = useItems(services.items);
  const counts = carryOverHintCounts(hintCounts(texts[key]), lab, stages.length);

  function saveCount(stage: number, count: number): void {
    const next = stages.map((_, index) => (index === stage ? count : (counts[index] ?? 0)));
    services.items.set({ [key]: next.join() });
  }
  return (
    <>
      <p className={styles.intro}>{t.hints.intro}</p>
      {problems[key] && (
        <Notice tone="warn" role="alert">
          {t.save.hints[problems[key]]}
        </Notice>
      )}
      {stages.map((stage, index) => (
        <Stage
          key={stage.title}
          stage={stage}
          place={index}
          count={counts[index] ?? 0}
          saveCount={(count) => saveCount(index, count)}
        />
      ))}
      {!lab.isBreakIt && (
        <div className={styles.reference}>
          <Button size="small" onClick={() => showDialog("solution")}>
            <Icon of={Columns2} /> {t.tools.solution}
          </Button>
        </div>
      )}
    </>
  );
}

function Stage({
  stage,
  place,
  count,
  saveCount,
}: {
  stage: HintStage<Hint>;
  place: number;
  count: number;
  saveCount: (count: number) => void;
}) {
  const t = useWords().hints;
  const total = stage.steps.length;
  const thresholds = hintThresholds(stage.steps);
  const opened = thresholds.filter((threshold) => threshold <= count).length;

  function open(): void {
    saveCount(thresholds[opened]!);
    // The button may be gone now, so the focus moves to the hint that it opened.
    requestAnimationFrame(() => document.getElementById(`hint-${place}-${opened + 1}`)?.focus());
  }
  return (
    <section className={styles.stage}>
      <div className={styles.stageHead}>
        {stage.title && <h2>{stage.title}</h2>}
        <span className={styles.opened}>{fill(t.opened, { opened, total })}</span>
      </div>
      {stage.steps.slice(0, opened).map((hint, index) => (
        <article
          key={hint.title}
          id={`hint-${place}-${index + 1}`}
          tabIndex={-1}
          className={styles.hint}
        >
          <h3>
            <span className={styles.step}>{fill(t.step, { step: index + 1 })} · </span>
            {hintTitle(hint.title)}
          </h3>
          <div className={styles.prose}>{hint.body}</div>
        </article>
      ))}
      {opened < total && (
        <Button size="small" onClick={open}>
          <Icon of={Lightbulb} /> {fill(t.open, { step: opened + 1, total })}
        </Button>
      )}
    </section>
  );
}
