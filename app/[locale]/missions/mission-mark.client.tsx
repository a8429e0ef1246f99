"use client";

import type { ReactNode } from "react";
import { useReader } from "@/lib/progress/client/use-reader";
import { useLoaded } from "@/lib/ui/loading/use-loaded";

/** Only a reader with progress loads the rule, which keeps it out of a lesson's script budget. */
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
  const { evidence } = useReader();
  const rule = useLoaded(loadRule, Object.keys(evidence).length > 0).value;
  const pass = rule?.findMissionPass(id, evidence);
  return pass && { verified, passed: done }[pass];
}
