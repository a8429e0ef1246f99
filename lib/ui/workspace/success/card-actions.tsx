"use client";
import { CloudUpload } from "lucide";
import type { ReactNode } from "react";
import * as goalWords from "@/lib/i18n/messages/goals";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { numberStages } from "@/lib/ui/progress/verdict-text";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { useWorkspace } from "../context";
import { ExperimentButton } from "../experiment/invitation";
import { useLocale } from "../words";
import { ContinueButton } from "./continue-button";
import styles from "./success.module.css";
import type { CardContents } from "./use-card-contents";

type Props = Pick<CardContents, "next" | "stage" | "mayExperiment" | "isSubmitNeeded">;

/** The card's buttons. The main one submits, or else leads to the next step, or else to the next stage. */
export function CardActions({ next, stage, mayExperiment, isSubmitNeeded }: Props): ReactNode {
  const words = goalWords[useLocale()];
  const { lab, stages, submit, showDialog, afterChallenge, isNextPending } = useWorkspace();
  const continueButton = stage && (
    <ContinueButton
      stage={stage.id}
      isMain={!next && !isSubmitNeeded && !isNextPending}
      isEarlier={stage.isEarlier}
    />
  );

  function submitWork(): void {
    showDialog(undefined);
    submit();
  }

  if (isSubmitNeeded) {
    const numbers = numberStages(lab.groups, stages.toSubmit?.stages ?? []);
    return (
      <div className={styles.actions}>
        <Button size="small" kind="primary" onClick={submitWork}>
          <Icon of={CloudUpload} />{" "}
          {numbers.length === lab.groups.length ? words.submitLab : words.submit(numbers)}
        </Button>
        {continueButton}
      </div>
    );
  }
  if (lab.isBreakIt) return afterChallenge;
  return (
    <div className={styles.actions}>
      {next && <NextButtons size="small" next={next} />}
      {continueButton}
      {mayExperiment && <ExperimentButton />}
    </div>
  );
}
