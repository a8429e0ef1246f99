"use client";

import type { ReactNode } from "react";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";
import { useReader } from "@/lib/progress/client/use-reader";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { NextCardProps } from "./next-card";

interface Props extends Omit<NextCardProps, "learner"> {
  /** The card for a reader who has done nothing yet. */
  readonly children: ReactNode;
}

const loadCard = () => import("./live-next-card.client");

/** Loads the card's code only for a reader with an account, progress or a track, which keeps it out of a lesson's script budget. */
export function ReadersNextCard({ children, ...props }: Props) {
  const { viewer, doneAt, evidence } = useReader();
  const track = useChosenTrack();
  const hasBegun =
    Boolean(viewer) || doneAt > 0 || Object.keys(evidence).length > 0 || track !== "";
  const loaded = useLoaded(loadCard, hasBegun).value;
  return loaded ? <loaded.LiveNextCard {...props} /> : children;
}
