"use client";

import type { ReactNode } from "react";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { useReader } from "@/lib/progress/client/use-reader";
import type { MarkedLab } from "../../_progress/lesson-mark.client";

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
  const { pass } = computeLabStatus(lab, useReader().evidence);
  return pass && { verified, passed }[pass];
}
