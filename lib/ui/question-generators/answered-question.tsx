"use client";

import type { ReactNode } from "react";
import { splitOptions } from "@/lib/contract/chosen-options";
import type { Generated } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import { Question } from "../quiz/question";
import styles from "./generated-question.module.css";
import { Given } from "./given";
import { questionView } from "./question-view";

const noAnswer: Record<Locale, string> = { en: "No answer.", zh: "未作答。" };
const noKey: Record<Locale, string> = {
  en: "This question’s key may be wrong, so no answer is marked as right.",
  zh: "本题原定的答案可能有误，因此没有标出正确答案。",
};

interface Props {
  readonly id: string;
  readonly generated: Generated & { readonly isKeyInDoubt?: boolean | undefined };
  /** The options that the student chose, or the number that they typed. */
  readonly answer: string | undefined;
  readonly locale: Locale;
  /** Leaves out the line that judges the answer, for a preview that nobody has answered. */
  readonly hidesVerdict?: boolean;
}

/** A generated question after an exam, with the student's choice and the reason for each option. */
export function AnsweredQuestion({
  id,
  generated,
  answer,
  locale,
  hidesVerdict,
}: Props): ReactNode {
  const strings = lessonMessages[locale].quiz;
  return (
    <div className={styles.generated}>
      <Given parts={generated.question.given} locale={locale} />
      <Question
        question={questionView(id, generated, locale)}
        strings={answer ? strings : { ...strings, wrong: noAnswer[locale] }}
        answered={new Set(generated.question.number ? [answer ?? ""] : splitOptions(answer))}
        hidesKey={generated.isKeyInDoubt}
        hidesVerdict={hidesVerdict}
        onAnswer={() => {}}
      />
      {generated.isKeyInDoubt && <p>{noKey[locale]}</p>}
    </div>
  );
}
