"use client";

import type { ReactNode } from "react";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { useLearner } from "../../_progress/use-learner";
import type { NextCardProps } from "./next-card";

interface Props extends Omit<NextCardProps, "learner"> {
  /** The card for a reader who has done nothing yet. */
  readonly children: ReactNode;
}

const loadCard = () => import("./next-card");

/** Loads the card's code only for a reader with progress or a track, which keeps it out of a lesson's script budget. */
export function ReadersNextCard({ children, ...props }: Props) {
  const learner = useLearner();
  const hasBegun =
    learner.doneAt > 0 || Object.keys(learner.evidence).length > 0 || learner.track !== "";
  const loaded = useLoaded(loadCard, hasBegun).value;
  return loaded ? <loaded.NextCard {...props} learner={learner} /> : children;
}
