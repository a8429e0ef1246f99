"use client";

import type { ReactNode } from "react";
import { findMissionPass } from "@/lib/contract/mission";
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
  const pass = findMissionPass(id, useReader().evidence);
  return pass && { verified, passed: done }[pass];
}
