"use client";
import { FlaskConical } from "lucide";
import { type ReactNode, useState } from "react";
import type { Experiment } from "@/lib/contract/lab";
import { listVisiblyPassedStages } from "@/lib/contract/report-stages";
import { sameProgram, stageStart } from "@/lib/contract/stage-code";
import { milestoneStages } from "@/lib/contract/stages";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import { useFiles, useWorkspace } from "../context";
import { lastRun } from "../run-state";
import { useWords } from "../words";
import styles from "./experiment.module.css";
import { useExperiment } from "./use-experiment";

/** Whether the lab has an experiment, and the editor's code is known to pass the component's stages. */
export function useCanExperiment(): boolean {
  const { lab, files, run, stages } = useWorkspace();
  const { experiment, begun } = useExperiment();
  const text = useFiles(files);
  if (!experiment || begun || stages.toSubmit) return false;
  const needed = lab.milestone ? milestoneStages(lab) : lab.groups.map(({ id }) => id);
  const { grade } = stages;
  const runs = [
    lastRun(run.state),
    grade && { files: grade.files, report: grade.submission.report },
  ];
  return runs.some((each) => {
    const passing =
      each && sameProgram(text, each.files) ? listVisiblyPassedStages(each.report) : [];
    return needed.every((id) => passing.includes(id));
  });
}

export function ExperimentButton(): ReactNode {
  const t = useWords().experiment;
  const { showDialog } = useWorkspace();
  if (!useCanExperiment()) return null;
  return (
    <Button size="small" onClick={() => showDialog("experiment")}>
      <Icon of={FlaskConical} /> {t.name}
    </Button>
  );
}

/** Names the change, and asks for the prediction before the student makes it. */
export function ExperimentDialog(): ReactNode {
  const t = useWords();
  const { lab, dialog, showDialog } = useWorkspace();
  if (!lab.experiment) return null;
  return (
    <Dialog
      title={t.experiment.name}
      description={t.experiment.safe}
      closeLabel={t.close}
      open={dialog === "experiment"}
      onOpenChange={(open) => showDialog(open ? "experiment" : undefined)}
    >
      <PredictionForm experiment={lab.experiment} />
    </Dialog>
  );
}

function PredictionForm({ experiment }: { readonly experiment: Experiment }): ReactNode {
  const t = useWords().experiment;
  const { lab, say, files, showDialog, showPane, openFile } = useWorkspace();
  const { begin } = useExperiment();
  const [prediction, predict] = useState<number>();
  function start(chosen: number): void {
    begin(chosen);
    showDialog(undefined);
    const place = stageStart(lab, files.get(), experiment.stage);
    if (place) openFile(place.file, "line" in place ? place : undefined);
    showPane("editor");
    requestAnimationFrame(() => document.getElementById("workspace-editor")?.focus());
  }
  return (
    <div className={styles.form}>
      <p>{inlineMarkup(say(experiment.change))}</p>
      <fieldset>
        <legend>{inlineMarkup(say(experiment.question))}</legend>
        {experiment.options.map((option, index) => (
          <label key={index}>
            <input
              type="radio"
              name="prediction"
              checked={prediction === index}
              onChange={() => predict(index)}
            />
            <span>{inlineMarkup(say(option))}</span>
          </label>
        ))}
      </fieldset>
      <Button
        kind="primary"
        disabled={prediction === undefined}
        onClick={() => start(prediction ?? 0)}
      >
        {t.start}
      </Button>
    </div>
  );
}
