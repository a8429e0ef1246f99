import { type ReactNode, useId } from "react";
import { joinOptions, splitOptions } from "@/lib/contract/chosen-options";
import type { Question } from "@/lib/contract/generated-question";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import generated from "@/lib/ui/question-generators/generated-question.module.css";
import { Given } from "@/lib/ui/question-generators/given";
import { renderQuestionText } from "@/lib/ui/question-generators/markup";
import { Button } from "@/lib/ui/primitives/button";
import { NumberField } from "@/lib/ui/quiz/number-field";
import { describeReading, explainNumberProblem } from "@/lib/ui/quiz/number-key";
import quiz from "@/lib/ui/quiz/quiz.module.css";
import styles from "./exam.module.css";
import { useExamWords } from "./problem-set-words";
import { takeFocus } from "./take-focus";

interface Props {
  readonly locale: Locale;
  readonly title: string;
  readonly points: number;
  readonly question: Question;
  /** The chosen options, from `joinOptions`, or the number as it was typed. */
  readonly answer: string | undefined;
  readonly onAnswer: (option: string) => void;
  /** Absent in the first task. */
  readonly onPrevious: (() => void) | undefined;
  /** Absent in the last task. */
  readonly onNext: (() => void) | undefined;
  /** The answer can no longer change. */
  readonly isLocked?: boolean | undefined;
  /** Shown below the answer. */
  readonly children?: ReactNode;
}

/** A question in an exam. The page does not know its solution. */
export function QuestionTask({
  locale,
  title,
  points,
  question,
  answer,
  onAnswer,
  onPrevious,
  onNext,
  isLocked,
  children,
}: Props) {
  const words = useExamWords(locale);
  const name = useId();
  const chosen = splitOptions(answer);

  const choose = question.several ? words.chooseSeveral : words.choose;
  const how = question.number ? words.type : choose(question.options.length);

  function toggleOption(id: string): void {
    const others = question.several ? chosen.filter((each) => each !== id) : [];
    onAnswer(joinOptions(chosen.includes(id) ? others : [...others, id]));
  }

  return (
    <div className={styles.questionTask}>
      <div className={styles.question}>
        <h1 ref={takeFocus} tabIndex={-1}>
          {title}
        </h1>
        <p className={styles.note}>{words.worth(points, how)}</p>
        <div className={generated.generated}>
          <Given parts={question.given} locale={locale} />
          <fieldset className={quiz.question} disabled={isLocked}>
            <legend className={quiz.legend}>
              <span className={quiz.prompt}>{renderQuestionText(question.prompt, locale)}</span>
            </legend>
            {question.number && (
              <TypedAnswer
                locale={locale}
                unit={question.number.unit}
                typed={answer ?? ""}
                onAnswer={onAnswer}
              />
            )}
            <ul className={quiz.options} hidden={Boolean(question.number)}>
              {question.options.map(({ id, text }) => (
                <li key={id} className={quiz.option}>
                  <label className={quiz.label}>
                    <input
                      type={question.several ? "checkbox" : "radio"}
                      name={name}
                      value={id}
                      checked={chosen.includes(id)}
                      onChange={() => toggleOption(id)}
                      aria-labelledby={`${name}_${id}`}
                    />
                    <span id={`${name}_${id}`}>{renderQuestionText(text, locale)}</span>
                  </label>
                </li>
              ))}
            </ul>
          </fieldset>
        </div>
        {children}
      </div>
      {(onPrevious || onNext) && (
        <div className={styles.steps}>
          {onPrevious && (
            <Button kind="quiet" onClick={onPrevious}>
              {words.previous}
            </Button>
          )}
          {onNext && (
            <Button className={styles.next} onClick={onNext}>
              {words.next}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}

interface TypedProps extends Pick<Props, "locale" | "onAnswer"> {
  readonly unit: Text | undefined;
  readonly typed: string;
}

/** Every text is saved as it is typed. The line below the field says how it will be read. */
function TypedAnswer({ locale, unit, typed, onAnswer }: TypedProps) {
  const id = useId();
  const problem = typed && explainNumberProblem(typed, unit, locale);
  return (
    <>
      <NumberField
        label={lessonMessages[locale].quiz.typed}
        unit={unit?.[locale]}
        value={typed}
        aria-describedby={id}
        aria-invalid={Boolean(problem)}
        onChange={({ target }) => onAnswer(target.value.trimStart())}
      />
      <p id={id} role="status" className={quiz.reading} data-problem={Boolean(problem)}>
        {problem || (typed && describeReading(typed, unit, locale))}
      </p>
    </>
  );
}
