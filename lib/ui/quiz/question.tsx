import { Suspense, useId, useRef, useState } from "react";
import { lazyPart } from "@/lib/ui/loading/lazy-part";
import { classNames } from "../primitives/class-names";
import { isAnsweredRight, typedIn } from "./grade";
import styles from "./quiz.module.css";
import type { QuizQuestionView, QuizStrings } from "./types";

/** Few lessons have a numeric question. */
const NumberField = lazyPart(async () => (await import("./number-field")).NumberField);

export interface QuestionProps {
  readonly question: QuizQuestionView;
  /** "Question 2 of 5". */
  readonly number?: string;
  readonly strings: QuizStrings;
  /** What was answered earlier; null where nothing was. */
  readonly answered: ReadonlySet<string> | null;
  /** Shows only what was answered, without saying which options are right. */
  readonly hidesKey?: boolean | undefined;
  readonly hidesVerdict?: boolean | undefined;
  /** Why the last answer could not be checked. */
  readonly problem?: string | undefined;
  readonly onAnswer: (chosen: ReadonlySet<string>, correct: boolean) => void | Promise<void>;
  /** Without it, the question can be answered only once. */
  readonly onRetry?: () => void;
}

/** One question, with radio buttons, check boxes or a field for a number. Checking it shows the explanations. */
export function Question({
  question,
  number,
  strings,
  answered,
  hidesKey = false,
  hidesVerdict = false,
  problem,
  onAnswer,
  onRetry,
}: QuestionProps) {
  const name = useId();
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const [reminder, setReminder] = useState(false);
  const verdict = useRef<HTMLParagraphElement>(null);
  const firstInput = useRef<HTMLInputElement>(null);
  const picked = answered ?? chosen;
  const isRight = isAnsweredRight(question, picked);
  const marked = question.number?.mark?.(typedIn(picked));
  const unready = question.number ? marked?.problem : chosen.size === 0 && strings.choose;
  const showsKey = answered !== null && !hidesKey;

  const toggle = (id: string) => {
    setReminder(false);
    const next = new Set(question.several ? chosen : []);
    if (question.several && chosen.has(id)) next.delete(id);
    else next.add(id);
    setChosen(next);
  };

  const check = async () => {
    setReminder(true);
    if (unready) return;
    await onAnswer(chosen, isRight);
    // The button that had the focus goes away; the verdict takes it, and is read out.
    requestAnimationFrame(() => verdict.current?.focus());
  };

  const retry = () => {
    setChosen(new Set());
    setReminder(false);
    onRetry?.();
    requestAnimationFrame(() => firstInput.current?.focus());
  };

  return (
    <fieldset className={styles.question}>
      <legend className={styles.legend}>
        {number && <span className={styles.number}>{number}</span>}
        <span className={styles.prompt}>{question.prompt}</span>
      </legend>
      {question.several && <p className={styles.hint}>{strings.several}</p>}
      {question.number && (
        <Suspense>
          <NumberField
            ref={firstInput}
            label={strings.typed}
            unit={question.number.unit}
            value={typedIn(picked)}
            readOnly={answered !== null}
            aria-describedby={`${name}status`}
            onChange={({ target }) => toggle(target.value)}
            onKeyDown={({ key, nativeEvent }) => {
              if (key === "Enter" && !nativeEvent.isComposing && !answered) void check();
            }}
          />
        </Suspense>
      )}
      {showsKey && marked && (
        <div
          className={classNames(styles.option, styles.marked, styles[isRight ? "right" : "wrong"])}
        >
          <p>
            {marked.reading} <strong>{marked.key}</strong>
          </p>
          {marked.explanation && <div>{marked.explanation}</div>}
        </div>
      )}
      <ul className={styles.options} hidden={Boolean(question.number)}>
        {question.options.map((option, index) => {
          const isPicked = picked.has(option.id);
          const state = !showsKey
            ? undefined
            : option.correct
              ? "right"
              : isPicked
                ? "wrong"
                : "other";
          const word = option.correct
            ? isPicked || !question.several
              ? strings.optionRight
              : strings.missed
            : strings.optionWrong;

          return (
            <li key={option.id} className={classNames(styles.option, state && styles[state])}>
              <label className={styles.label}>
                <input
                  ref={index === 0 ? firstInput : undefined}
                  type={question.several ? "checkbox" : "radio"}
                  name={name}
                  value={option.id}
                  checked={isPicked}
                  disabled={answered !== null}
                  onChange={() => toggle(option.id)}
                  aria-labelledby={`${name}_${option.id}`}
                  aria-describedby={state && `${name}-${option.id}`}
                />
                <span id={`${name}_${option.id}`}>{option.text}</span>
              </label>
              {state && (
                <div id={`${name}-${option.id}`} className={styles.explanation}>
                  <strong className={styles.word}>{word}</strong> {option.explanation}
                </div>
              )}
            </li>
          );
        })}
      </ul>
      <div className={styles.foot}>
        {answered === null && (
          <button type="button" className={styles.check} onClick={() => void check()}>
            {strings.check}
          </button>
        )}
        {showsKey && !hidesVerdict && (
          <>
            <p
              ref={verdict}
              tabIndex={-1}
              className={classNames(
                styles.verdict,
                isRight ? styles.verdictRight : styles.verdictWrong,
              )}
            >
              {isRight ? strings.right : strings.wrong}
            </p>
            {onRetry && (
              <button type="button" className={styles.again} onClick={retry}>
                {strings.again}
              </button>
            )}
          </>
        )}
        <p id={`${name}status`} role="status" className={styles.reminder}>
          {(reminder && !answered && unready) || problem}
        </p>
      </div>
    </fieldset>
  );
}
