import type { ReactNode } from "react";
import { examLimits } from "@/lib/contract/exam";
import { resolveLateRule } from "@/lib/contract/late-rule";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-problem-sets";
import shared from "../../../_parts/classes.module.css";
import { NumberField } from "../../../_parts/fields.client";
import type { ExamFormState } from "./draft";
import styles from "./setup.module.css";

interface Props {
  locale: Locale;
  penaltyLabel: string;
  draft: ExamFormState;
  onChange: (part: Partial<ExamFormState>) => void;
}

/** A problem set's tries, and its rule for late answers. */
export function ProblemSetFields({ locale, penaltyLabel, draft, onChange }: Props): ReactNode {
  const { terms } = messages[locale];
  const field = (name: "tries" | "lateDays" | "latePenalty") => ({
    name,
    value: draft[name] ?? "",
    onValueChange: (value: string) => onChange({ [name]: value }),
    required: true,
  });
  const typedDays = Number(draft.lateDays) || 0;
  const latePenalty = Math.min(100, Number(draft.latePenalty) || 0);
  const { lateDays } = resolveLateRule({ lateDays: typedDays, latePenalty });

  return (
    <>
      <NumberField
        {...field("tries")}
        min={1}
        max={examLimits.tries}
        label={terms.tries}
        hint={terms.triesHint}
      />
      <div className={styles.times}>
        <NumberField
          {...field("lateDays")}
          min={0}
          max={examLimits.lateDays}
          label={terms.lateDays}
        />
        {typedDays > 0 && (
          <NumberField {...field("latePenalty")} min={0} max={100} label={penaltyLabel} />
        )}
      </div>
      <p role="status" className={shared.note}>
        {terms.release(lateDays)}
      </p>
    </>
  );
}
