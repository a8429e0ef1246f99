"use client";

import type { ReactNode } from "react";
import { useReader } from "@/lib/progress/client/use-reader";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import type { MarkedLab } from "../../_progress/lesson-mark.client";

/** Only a reader with progress loads the rule, which keeps it out of a lesson's script budget. */
const loadRule = () => import("@/lib/contract/stage-status");

/** What the reader has reached in a lab: `verified` by the server, or `passed` in a browser. */
export function LabState({
  lab,
  verified,
  passed,
}: {
  lab: MarkedLab;
  verified: ReactNode;
  passed: ReactNode;
}) {
  const { evidence } = useReader();
  const rule = useLoaded(loadRule, Object.keys(evidence).length > 0).value;
  const pass = rule?.computeLabStatus(lab, evidence).pass;
  return pass && { verified, passed }[pass];
}
