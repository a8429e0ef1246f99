"use client";

import type { ReactNode } from "react";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";

interface Props {
  /** Content by track id. */
  tracks: Readonly<Record<string, ReactNode>>;
  /** Content for readers who follow none of these tracks. */
  children?: ReactNode;
}

/** Pages are the same for everybody, so they carry a variant for each track, and the browser picks one. */
export function ByTrack({ tracks, children }: Props) {
  const chosen = useChosenTrack();
  return Object.hasOwn(tracks, chosen) ? tracks[chosen] : children;
}
