import { useId } from "react";
import { joinOptions, splitOptions } from "@/lib/contract/chosen-options";
import type { Question } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import generated from "@/lib/ui/question-generators/generated-question.module.css";
import { Given } from "@/lib/ui/question-generators/given";
import { renderQuestionText } from "@/lib/ui/question-generators/markup";
import { Button } from "@/lib/ui/primitives/button";
import quiz from "@/lib/ui/quiz/quiz.module.css";
import styles from "./exam.module.css";
import { takeFocus } from "./take-focus";
import { examWords } from "./words";

interface Props {
  readonly locale: Locale;
  readonly title: string;
  readonly points: number;
  readonly question: Question;
  /** The chosen options, from `joinOptions`. */
  readonly answer: string | undefined;
  readonly onAnswer: (option: string) => void;
  /** Absent in the first task. */
  readonly onPrevious: (() => void) | undefined;
  /** Absent in the last task. */
  readonly onNext: (() => void) | undefined;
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
}: Props) {
  const words = examWords[locale];
  const name = useId();
  const chosen = splitOptions(answer);

  const choose = question.several ? words.chooseSeveral : words.choose;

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
        <p className={styles.note}>{words.worth(points, choose(question.options.length))}</p>
        <div className={generated.generated}>
          <Given parts={question.given} locale={locale} />
          <fieldset className={quiz.question}>
            <legend className={quiz.legend}>
              <span className={quiz.prompt}>{renderQuestionText(question.prompt, locale)}</span>
            </legend>
            <ul className={quiz.options}>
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
      </div>
      {(onPrevious || onNext) && (
        <div className={styles.steps} data-answered={chosen.length > 0}>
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
