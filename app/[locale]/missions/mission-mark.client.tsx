"use client";

import type { ReactNode } from "react";
import { usePass } from "../_progress/use-pass";

const loadRule = () => import("@/lib/contract/mission");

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
  const pass = usePass(loadRule, (rule, evidence) => rule.findMissionPass(id, evidence));
  return pass && { verified, passed: done }[pass];
}
