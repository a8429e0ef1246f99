"use client";
import { Undo2, X } from "lucide";
import type { ReactNode } from "react";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { useWorkspace } from "../context";
import { useWords } from "../words";
import type { Effect } from "./effect";
import styles from "./experiment.module.css";
import { useExperiment } from "./use-experiment";

/** Stays above the editor until the experiment ends, even if the lab no longer offers it. */
export function ExperimentBar(): ReactNode {
  const t = useWords().experiment;
  const { say, drafts } = useWorkspace();
  const { experiment, begun, restore, end } = useExperiment();
  if (!begun || !drafts.loaded) return null;

  /** Both buttons remove the bar, which would take the focus with it. */
  function closeWith(action: () => void): void {
    document.getElementById("workspace-editor")?.focus();
    action();
  }
  return (
    <section aria-label={t.label} className={styles.bar}>
      {experiment ? (
        <p>
          {inlineMarkup(say(experiment.change))} {t.thenRun}
        </p>
      ) : (
        <p>{t.withdrawn}</p>
      )}
      <Button size="small" onClick={() => closeWith(restore)}>
        <Icon of={Undo2} /> {t.restore}
      </Button>
      <Button
        size="small"
        kind="quiet"
        iconOnly
        aria-label={t.keep}
        title={t.keep}
        onClick={() => closeWith(end)}
      >
        <Icon of={X} />
      </Button>
    </section>
  );
}

/** Compares the prediction with what the student's changed code really did. */
export function ExperimentResult({ effect }: { readonly effect: Effect }): ReactNode {
  const t = useWords().experiment;
  const { say } = useWorkspace();
  const { experiment, begun } = useExperiment();
  if (!experiment || !begun) return null;
  if (effect.kind !== "shown") {
    const problem = effect.kind === "none" ? "notShown" : "otherProblem";
    return (
      <Notice tone="info" role="status" title={t[problem]}>
        {t[`${problem}Help`]}
      </Notice>
    );
  }
  const isRight = begun.prediction === experiment.answer;
  const answer = experiment.options[experiment.answer];
  return (
    <Notice tone={isRight ? "ok" : "info"} role="status" title={isRight ? t.right : t.wrong}>
      {answer && <strong>{inlineMarkup(say(answer))}</strong>}{" "}
      {inlineMarkup(say(experiment.explanation))}
    </Notice>
  );
}
