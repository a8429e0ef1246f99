"use client";

import { nextInTrack, type Track } from "@/lib/contract/track";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { useReader } from "@/lib/progress/client/use-reader";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { nextStep } from "./next-step";

/** The course's open lessons with the words and ways of the button. */
export interface ContinueLesson {
  readonly id: string;
  readonly label: string;
  readonly labs: readonly {
    readonly id: string;
    readonly label: string;
    readonly stages: readonly { readonly id: string; readonly name: string }[];
  }[];
}

interface Props {
  readonly locale: string;
  readonly lessons: readonly ContinueLesson[];
  readonly tracks: readonly Track[];
  readonly text: { readonly start: string; readonly lesson: string; readonly stage: string };
}

/** A button to the reader's next step: in their track until it is finished, otherwise in the whole course. */
export function Continue({ locale, lessons, tracks, text }: Props) {
  const reader = useReader();
  const chosen = useChosenTrack();
  const inTrack = nextInTrack(tracks.find(({ id }) => id === chosen)?.steps ?? [], reader);
  if (inTrack)
    return (
      <LinkButton kind="primary" href={inTrack.href}>
        {text.lesson.replace("{lesson}", () => inTrack.title)}
      </LinkButton>
    );
  const step = nextStep(lessons, reader);
  const lesson = lessons.find(({ id }) => id === step?.lesson);
  if (!step || !lesson) return null;
  const isStage = step.kind === "stage";
  const lab = isStage ? lesson.labs.find(({ id }) => id === step.lab) : undefined;
  const stage = isStage ? lab?.stages.find(({ id }) => id === step.stage) : undefined;
  const label = step.isStart ? text.start : text[step.kind];
  return (
    <LinkButton
      kind="primary"
      data-start={step.isStart || undefined}
      href={isStage ? `/${locale}/labs/${step.lab}` : `/${locale}/learn/${lesson.id}`}
    >
      {label
        .replace("{lesson}", lesson.label)
        .replace("{lab}", lab?.label ?? "")
        .replace("{stage}", stage?.name ?? "")}
    </LinkButton>
  );
}
