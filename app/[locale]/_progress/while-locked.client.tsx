"use client";

import type { ReactNode } from "react";
import { useLearner } from "./use-learner";

/**
 * Shows its children while a step's page would refuse the reader, because it needs a withheld solution.
 * @param step from `stepKey`
 */
export function WhileLocked({ step, children }: { step: string; children: ReactNode }): ReactNode {
  const { classwork } = useLearner();
  return typeof classwork === "object" && classwork.locked.includes(step) && children;
}
