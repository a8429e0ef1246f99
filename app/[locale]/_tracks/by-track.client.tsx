"use client";

import type { ReactNode } from "react";
import { useChosenTrack } from "@/lib/progress/client/chosen-track";

interface Props {
  /** The ids of tracks. */
  readonly ids: readonly string[];
  /** Content for readers who follow one of these tracks. */
  readonly children?: ReactNode;
  /** Content for all other readers, and for everybody until the page's script runs. */
  readonly otherwise?: ReactNode;
}

/** Unlike `OnTracks`, this mounts only the reader's variant. It is for content that has state, or is large. */
export function ByTrack({ ids, children, otherwise }: Props): ReactNode {
  return ids.includes(useChosenTrack()) ? children : otherwise;
}
