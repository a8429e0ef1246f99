"use client";

import type { ReactNode } from "react";
import type { MarkedLab } from "../../_progress/lesson-mark.client";
import { usePass } from "../../_progress/use-pass";

const loadRule = () => import("@/lib/contract/stage-status");

/** Shows `verified` if the server has passed the reader's lab, or `passed` if a browser has. */
export function LabState({
  lab,
  verified,
  passed,
}: {
  lab: MarkedLab;
  verified: ReactNode;
  passed: ReactNode;
}) {
  const pass = usePass(loadRule, (rule, evidence) => rule.computeLabStatus(lab, evidence).pass);
  return pass && { verified, passed }[pass];
}
