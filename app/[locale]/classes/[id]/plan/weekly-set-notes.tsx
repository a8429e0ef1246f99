import type { ReactNode } from "react";
import { defaultLateDays, resolveLateRule } from "@/lib/contract/late-rule";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-plan";
import * as problemSets from "@/lib/i18n/messages/class-problem-sets";
import { Notice } from "@/lib/ui/primitives/notice";
import type { WeeklySet } from "./weekly-sets";

interface Props {
  locale: Locale;
  sets: readonly WeeklySet[];
  latePenalty: number;
}

/** Says which rules the plan's problem sets get, and whether their answers are public. */
export function WeeklySetNotes({ locale, sets, latePenalty }: Props): ReactNode {
  const t = messages[locale];
  const { setup, terms } = problemSets[locale];
  const questions = sets.flatMap((set) => (set.skipped ? [] : set.questions));
  const inLessons = questions.filter(({ isInLesson }) => isInLesson).length;
  const hidden = questions.filter(({ examOnly }) => examOnly).length;
  const rule = resolveLateRule({ lateDays: defaultLateDays, latePenalty });

  if (sets.length === 0) return <Notice tone="info">{t.noSets}</Notice>;
  return (
    <Notice tone={inLessons > 0 ? "warn" : "info"} role="status">
      {inLessons > 0 && <p>{setup.quizPool(inLessons)}</p>}
      {hidden > 0 && <p>{t.hiddenQuestions(hidden)}</p>}
      <p>{`${terms.triesFact(1)} · ${terms.describeLate(rule)}`}</p>
      <p>{terms.release(rule.lateDays)}</p>
      <p>{t.editSets}</p>
    </Notice>
  );
}
