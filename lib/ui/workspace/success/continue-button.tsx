"use client";
import { ArrowRight } from "lucide";
import type { ReactNode } from "react";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { useWords } from "../words";

interface Props {
  readonly stage: string;
  readonly isMain: boolean;
  /** Whether it comes before the stage that the student has just finished. */
  readonly isEarlier?: boolean;
}

/** Leads from a success to the task of the next stage. */
export function ContinueButton({ stage, isMain, isEarlier }: Props): ReactNode {
  const t = useWords().stage;
  const { lab, say, run, goToStage } = useWorkspace();
  const title = lab.groups.find(({ id }) => id === stage)?.title;
  function goOn(): void {
    run.moveOn();
    goToStage(stage);
  }
  return (
    <Button size="small" kind={isMain ? "primary" : "secondary"} onClick={goOn}>
      {fill(isEarlier ? t.open : t.goOn, { stage: title ? stageName(say(title)) : stage })}{" "}
      {isMain && <Icon of={ArrowRight} />}
    </Button>
  );
}
