"use client";

import type { ReactNode } from "react";
import { isMissionDone, missionLab } from "@/lib/contract/mission";
import { useReader } from "@/lib/progress/client/use-reader";

/** Shows `verified` or `done` if the reader has completed the mission. */
export function MissionMark({
  id,
  verified,
  done,
}: {
  id: string;
  verified: ReactNode;
  done: ReactNode;
}) {
  const reader = useReader();
  return reader.verified.includes(missionLab(id)) ? verified : isMissionDone(id, reader) && done;
}
