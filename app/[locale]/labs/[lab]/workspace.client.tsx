"use client";
import { useEffect, useState } from "react";
import { listLeadingGoals } from "@/lib/contract/goal";
import { isMissionDone } from "@/lib/contract/mission";
import type { NextAction, StepLink } from "@/lib/contract/track";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import type { Locale } from "@/lib/i18n/locales";
import * as goalWords from "@/lib/i18n/messages/goals";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import type { GuideContents } from "@/lib/ui/workspace/guide";
import type {
  EditorSetup,
  InCluster,
  LabAssignments,
  WorkspaceLab,
} from "@/lib/ui/workspace/types";
import { Workspace } from "@/lib/ui/workspace/workspace";
import {
  chosenTrack,
  isDone,
  isLedByClass,
  isLocked,
  nextStep,
  stepsOf,
  type StudyPlan,
} from "../../_progress/next-step";
import { labOnTrack, nextAction } from "../../_progress/on-track";
import { stepLink } from "../../_progress/step-link";
import { useLearner } from "../../_progress/use-learner";
import type { Position } from "../../_tracks/positions";
import { LabPosition } from "./lab-position.client";
import { createServices } from "./services.client";
import { useGoals } from "./use-goals.client";
import { useReaderInput } from "./use-reader-input.client";

interface Props extends GuideContents {
  readonly lab: WorkspaceLab;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
  readonly solutionUrl: string;
  readonly taskUrl: string;
  readonly borrowedUrl: string | undefined;
  readonly setup: EditorSetup;
  readonly locale: Locale;
  readonly plan: StudyPlan;
  readonly positions: readonly Position[];
  readonly inCluster: InCluster | undefined;
}

/** Undefined until the student has handed in all of the lab's assignments that still count. */
function linkToClass({ goals, items }: LabAssignments, locale: Locale): StepLink | undefined {
  const areSettled = listLeadingGoals(goals).every(({ assignment }) => assignment?.isSettled);
  const href = items[0]?.href;
  return areSettled && href ? { label: goalWords[locale].toClass, href } : undefined;
}

/** Joins the workspace to this browser's grader and store and to the server. */
export function LabWorkspace({
  lab,
  grader,
  solutionUrl,
  taskUrl,
  borrowedUrl,
  setup,
  locale,
  plan,
  positions,
  inCluster,
  reports,
  instructions,
  assumes,
  hints,
  lesson,
}: Props) {
  const [services] = useState(() =>
    createServices({ lab, grader, solutionUrl, taskUrl, borrowedUrl, inCluster, locale }),
  );
  const reader = useReaderInput(lab.id, locale, `/labs/${lab.id}`);
  const learner = useLearner();
  const step = nextStep(plan, learner);
  const isInThisLab = step?.kind === "lab" && step.id === lab.id;
  // The path's next step may be one for beginners. A lesson's last mission is its hardest.
  const hardestMission = stepsOf(plan).findLast(
    (one) =>
      one.kind === "mission" &&
      one.lesson.labs.some(({ id }) => id === lab.id) &&
      !isMissionDone(one.id, learner) &&
      !isLocked(one, learner),
  );
  const action = nextAction(plan, learner, { kind: "lab", id: lab.id });
  const trackStep = labOnTrack(plan, learner, lab.id);
  const goals = useGoals(plan, lab, learner.track, reader.assignments?.goals);
  // No route has a lab that is practice in depth, but a student who opens it has come for its stages.
  const isPracticing =
    goals[0].kind === "lab" &&
    stepsOf(plan).some((one) => one.kind === "lab" && one.id === lab.id && !isDone(one, learner));

  function chooseNext(): NextAction | undefined {
    if (isLedByClass(learner)) return isInThisLab ? undefined : action;
    // The default path would lead a class's student to work that they were not given.
    if (reader.assignments && !chosenTrack(plan, learner))
      return linkToClass(reader.assignments, locale);
    return (isInThisLab || isPracticing) && !action?.finished ? undefined : action;
  }

  const next = chooseNext();
  const afterScore = stepLink(plan, hardestMission, "tryMission") ?? next;
  useEffect(() => services.start(), [services]);

  return (
    <Workspace
      lab={lab}
      goals={goals}
      services={services}
      setup={setup}
      {...reader}
      next={next}
      isNextPending={learner.classwork === "pending"}
      classwork={typeof learner.classwork === "object" ? learner.classwork : undefined}
      trackStep={trackStep}
      position={
        <LabPosition positions={positions} track={learner.track} step={trackStep?.number} />
      }
      afterChallenge={
        afterScore && (
          <LinkButton size="small" href={afterScore.href}>
            {afterScore.label}
          </LinkButton>
        )
      }
      inCluster={inCluster}
      guide={{ instructions, assumes, hints, lesson, reports }}
    />
  );
}
