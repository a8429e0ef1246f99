"use client";
import { Progress as Base } from "@base-ui/react/progress";
import type { ReactNode } from "react";
import { listJudgedStages } from "@/lib/contract/goal-verdict";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import * as goalWords from "@/lib/i18n/messages/goals";
import { numberStages } from "@/lib/ui/progress/verdict-text";
import { useWorkspace } from "../context";
import { useLocale, useWords } from "../words";
import styles from "./results-head.module.css";
import { type ShownRun, viewReport } from "./view";

interface Props {
  readonly run: ShownRun;
  /** Only screen readers get it. */
  readonly isHidden: boolean;
}

/** The number of tests that pass, as words and as a bar: of the current stage, or of the goal that the server has judged. */
export function Progress({ run, isHidden }: Props): ReactNode {
  const t = useWords().results;
  const stage = useWords().stage;
  const { lab, say, stages } = useWorkspace();
  const words = goalWords[useLocale()];
  const view = viewReport(lab, run);
  // A count that leaves out finished stages would look like lost progress.
  if (!run.isGrade && view.groups.some(({ isKept }) => isKept)) return null;
  if (run.report.tests.every(({ status }) => status === "not-run")) return null;

  const verdict = run.isGrade && stages.grade?.verdict;
  const current = run.isGrade ? undefined : view.current;
  const counted = view.groups.filter(({ id, isOptional }) => {
    if (verdict) return listJudgedStages(verdict).includes(id);
    return current ? id === current.id : !isOptional;
  });
  const passed = counted.reduce((sum, group) => sum + group.passed, 0);
  const total = counted.flatMap(({ tests }) => tests).length;
  const count = lab.groups.length;
  function nameCounted(): string {
    if (current) return stageName(say(current.title));
    if (counted.length === count) return fill(stage.wholeLab, { count });
    return words.name(
      numberStages(
        lab.groups,
        counted.map(({ id }) => id),
      ),
    );
  }
  return (
    <Base.Root
      value={passed}
      max={total}
      className={isHidden ? styles.spoken : styles.progress}
      getAriaValueText={() => fill(t.progress, { passed, total })}
    >
      <Base.Label className={styles.progressLabel}>
        {count > 1 && <span className={styles.goal}>{nameCounted()} </span>}
        {fill(t.progress, { passed, total })}
      </Base.Label>
      <Base.Track className={styles.progressTrack}>
        <Base.Indicator className={styles.progressBar} />
      </Base.Track>
    </Base.Root>
  );
}
