import type { ReactNode } from "react";
import type { GoalVerdict } from "@/lib/contract/goal-verdict";
import type { Locale } from "@/lib/i18n/locales";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as messages from "@/lib/i18n/messages/progress";
import { describeVerdict, numberStages } from "./verdict-text";
import { StatusMark } from "../primitives/status-mark";

interface Props {
  readonly locale: Locale;
  readonly verdict: GoalVerdict;
  readonly stages: readonly { readonly id: string }[];
}

/** The verdict of one submission on the student's goal, in one line. */
export function GoalMark({ locale, verdict, stages }: Props): ReactNode {
  const { verdicts } = messages[locale];
  if (verdict.isWholeLab) return <StatusMark status="verified">{verdicts.passed}</StatusMark>;
  if (verdict.result === "failed")
    return <StatusMark status="failed">{verdicts.failed}</StatusMark>;
  const { title } = describeVerdict(verdict, stages, locale);
  if (verdict.result === "verified")
    return (
      <StatusMark status="verified" wrap>
        {title}
      </StatusMark>
    );
  const left = goalWords[locale].leftInList(numberStages(stages, verdict.left));
  return <StatusMark status="open" wrap>{`${title} · ${left}`}</StatusMark>;
}
