/** A lesson's quiz question or prediction, asked again. The answer goes to `onAnswer`, and not to the lesson's records. */
import { useState } from "react";
import { missionMarkup } from "@/cluster/ui/common/mission-markup";
import type { QuizQuestion, DailyReviewPrediction } from "@/lib/content/model/types";
import type { RichText } from "@/lib/contract/rich-text";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import * as messages from "@/lib/i18n/messages/daily-review";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { getScrollBoxProps } from "@/lib/ui/mdx/scrollable";
import { Prediction } from "@/lib/ui/predict/prediction";
import { numberView } from "@/lib/ui/quiz/number-key";
import { Question } from "@/lib/ui/quiz/question";
import { renderText } from "@/lib/ui/quiz/rich-text";
import styles from "./daily-review.module.css";
import { shuffleOptions, shuffledChoices } from "./shuffle";

interface Asking {
  readonly locale: Locale;
  /** Decides the order of the options. */
  readonly seed: number;
  readonly onAnswer: (isRight: boolean) => void;
}

export function QuizQuestionAgain(props: Asking & { readonly question: QuizQuestion }) {
  const { locale, seed, onAnswer, question } = props;
  const { key, explanation } = question;
  const [answered, setAnswered] = useState<ReadonlySet<string> | null>(null);
  const lang = question.original && languageTag[question.original];
  const markup = (text: string | RichText) => <span lang={lang}>{renderText(text, locale)}</span>;
  const options = question.keepsOrder ? question.options : shuffleOptions(question.options, seed);
  return (
    <Question
      question={{
        id: question.id,
        several: question.kind === "multiple",
        prompt: markup(question.prompt),
        number: key && numberView(key, locale, () => explanation && markup(explanation)),
        options: options.map((option) => ({
          ...option,
          text: markup(option.text),
          explanation: markup(option.explanation),
        })),
      }}
      strings={lessonMessages[locale].quiz}
      answered={answered}
      onAnswer={(chosen, isRight) => {
        setAnswered(chosen);
        onAnswer(isRight);
      }}
    />
  );
}

export function PredictionAgain(
  props: Asking & { readonly prediction: DailyReviewPrediction; readonly lang: string | undefined },
) {
  const { locale, seed, onAnswer, prediction, lang } = props;
  const { id, kind, answer, tolerance, unit, takeaway } = prediction;
  const { mdx, quiz } = lessonMessages[locale];
  const { how, codeOutput, ...strings } = mdx.predict;
  const [store] = useState(() => ({
    load: async () => undefined,
    save: async (_given: string, isRight: boolean) => onAnswer(isRight),
  }));
  const caption = prediction.isSimulated ? mdx.simulatedOutput : codeOutput;

  return (
    <div className={styles.prediction}>
      <Prediction
        id={id}
        kind={kind}
        answer={answer}
        tolerance={tolerance}
        unit={unit}
        store={store}
        isFinal
        question={
          <div lang={lang}>
            <p>{inlineMarkup(prediction.recap)}</p>
            <div className={styles.asked}>{missionMarkup(prediction.question, locale)}</div>
          </div>
        }
        choices={shuffledChoices(prediction, seed).map(({ value, label }) => ({
          value,
          label: <span lang={lang}>{inlineMarkup(label)}</span>,
        }))}
        replies={prediction.replies.map(({ to, text }) => ({
          to,
          text: <div lang={lang}>{missionMarkup(text, locale)}</div>,
        }))}
        outcome={
          <>
            {prediction.output && (
              <figure className={styles.output}>
                <figcaption>{caption}</figcaption>
                <pre {...getScrollBoxProps(caption)} translate="no">
                  {prediction.output}
                </pre>
              </figure>
            )}
            <div lang={lang}>
              {takeaway && <p>{inlineMarkup(takeaway)}</p>}
              {missionMarkup(prediction.explanation, locale)}
            </div>
          </>
        }
        strings={{
          ...strings,
          how: how[kind],
          submit: quiz.check,
          right: quiz.right,
          wrong: quiz.wrong,
          skip: messages[locale].giveUp,
        }}
      />
    </div>
  );
}
