"use client";
import { useEffect, useState } from "react";
import type { BrowserGraderOptions } from "@/lib/grader/browser/client";
import { Opening, type OpeningProps } from "@/lib/ui/opening/opening";
import { nextStep, type StudyPlan } from "../../_progress/next-step";
import { nextAction } from "../../_progress/on-track";
import { useLearner } from "../../_progress/use-learner";
import { createServices } from "../../labs/[lab]/services.client";

export interface LabOpeningProps extends Omit<OpeningProps, "services" | "next"> {
  readonly plan: StudyPlan;
  readonly grader: Pick<BrowserGraderOptions, "bundleUrl" | "sandbox">;
}

/** Joins the opening to the same grader and store as the lab's page. */
export default function LabOpening({ grader, plan, ...rest }: LabOpeningProps) {
  const [services] = useState(() => createServices({ lab: rest.lab, grader, locale: rest.locale }));
  useEffect(() => services.start(), [services]);
  useEffect(() => {
    // The lesson loads first. A run that comes earlier downloads the compiler itself.
    const timer = setTimeout(() => services.runner.warm(), 1_000);
    return () => clearTimeout(timer);
  }, [services]);
  const learner = useLearner();
  const step = nextStep(plan, learner);
  let next = nextAction(plan, learner, { kind: "lab", id: rest.lab.id });
  const isOfThisLesson = !next?.finished && step?.lesson?.labs[0]?.id === rest.lab.id;
  if (isOfThisLesson && step.kind === "lesson")
    next = { href: `/${plan.locale}/learn/${step.id}#lesson-text`, label: rest.words.read };
  if (isOfThisLesson && step.kind === "lab" && !step.assignment) next = undefined;
  return <Opening {...rest} services={services} next={next} />;
}
