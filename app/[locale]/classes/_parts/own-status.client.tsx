"use client";

import type { ReactNode } from "react";
import { isUnsubmitted } from "@/lib/contract/classwork";
import type { Locale } from "@/lib/i18n/locales";
import { AssignmentStatus, type ShownStatus } from "@/lib/ui/progress/assignment-status";
import { useLearner } from "../../_progress/use-learner";

interface Props extends ShownStatus {
  readonly locale: Locale;
  readonly assignment: string;
}

/** The status of one of the reader's own assignments. A class does not see their runs in a browser. */
export function OwnStatus({ assignment, ...shown }: Props): ReactNode {
  const { classwork, evidence } = useLearner();
  const isComplete =
    typeof classwork === "object" &&
    classwork.work.some(
      (work) => work.assignment === assignment && isUnsubmitted(work, classwork, evidence),
    );
  return <AssignmentStatus {...shown} isUnsubmitted={isComplete} />;
}
