import type { ReactNode } from "react";
import type { GoalVerdict } from "@/lib/contract/goal-verdict";
import type { Locale } from "@/lib/i18n/locales";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as messages from "@/lib/i18n/messages/progress";
import { numberStages } from "./verdict-text";
import { StatusMark } from "../primitives/status-mark";

const marks = { verified: "verified", partial: "open", failed: "failed" } as const;

interface Props {
  readonly locale: Locale;
  readonly verdict: GoalVerdict;
  readonly stages: readonly { readonly id: string }[];
}

/** The verdict of one submission on the student's goal, in one line. */
export function GoalMark({ locale, verdict, stages }: Props): ReactNode {
  const { verdicts } = messages[locale];
  if (verdict.isWholeLab) return <StatusMark status="verified">{verdicts.passed}</StatusMark>;
  const { result, passing, left } = verdict;
  if (result === "failed" && (passing.length === 0 || left.length === 0))
    return <StatusMark status="failed">{verdicts.failed}</StatusMark>;
  const words = goalWords[locale];
  const parts = [words.verified(numberStages(stages, passing))];
  if (left.length > 0) parts.push(words.leftInList(numberStages(stages, left)));
  return (
    <StatusMark status={marks[result]} wrap>
      {parts.join(" · ")}
    </StatusMark>
  );
}
