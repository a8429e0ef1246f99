import { useId, type ReactNode, type Ref } from "react";
import type { ChapterOutline } from "@/cluster/finale/outline";
import type { Choice, FinaleResult, Question } from "@/cluster/finale/protocol";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import predict from "@/lib/ui/predict/prediction.module.css";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useFinale } from "./context";
import styles from "./question-panel.module.css";
import panel from "./stop-panel.module.css";

/** The student's choices for a question. */
export interface Prediction {
  readonly question: Question;
  readonly victim: string;
  readonly answer?: string | undefined;
}

interface Props {
  readonly ref: Ref<HTMLDivElement>;
  readonly chapter: ChapterOutline;
  readonly prediction: Prediction;
  /** Without it, the chapter has been played, and the choices are final. */
  readonly onChange: ((prediction: Prediction) => void) | undefined;
  /** Whether the student has tried to continue without an answer. */
  readonly needsAnswer: boolean;
}

/** Before a chapter, the student chooses its victim and predicts the result. */
export function QuestionPanel({
  ref,
  chapter,
  prediction,
  onChange,
  needsAnswer,
}: Props): ReactNode {
  const { words, locale } = useFinale();
  const { question, victim, answer } = prediction;
  return (
    <div ref={ref} className={`${panel.panel} ${styles.question}`} tabIndex={-1}>
      <h2>{chapter.label[locale]}</h2>
      <p className={panel.say}>{inlineMarkup(question.say[locale])}</p>
      {question.victims.length > 1 && (
        <Choices
          kind="victims"
          legend={chapter.isFault ? words.question.victim : words.question.change}
          choices={question.victims}
          chosen={victim}
          onChoose={onChange && ((id) => onChange({ ...prediction, victim: id }))}
        />
      )}
      <Choices
        kind="answers"
        legend={words.question.predict(question.ask[locale])}
        choices={question.answers}
        chosen={answer}
        onChoose={onChange && ((id) => onChange({ ...prediction, answer: id }))}
      />
      {needsAnswer && !answer && <p className={styles.reminder}>{words.question.needsAnswer}</p>}
    </div>
  );
}

interface ChoicesProps {
  readonly kind: "victims" | "answers";
  readonly legend: string;
  readonly choices: readonly Choice[];
  readonly chosen: string | undefined;
  readonly onChoose: ((id: string) => void) | undefined;
}

function Choices({ kind, legend, choices, chosen, onChoose }: ChoicesProps): ReactNode {
  const { locale } = useFinale();
  const name = useId();
  return (
    <fieldset data-choices={kind} disabled={!onChoose}>
      <legend>{legend}</legend>
      {choices.map(({ id, label }) => (
        <label key={id} className={predict.choice}>
          <input type="radio" name={name} checked={id === chosen} onChange={() => onChoose?.(id)} />
          <span>{inlineMarkup(label[locale])}</span>
        </label>
      ))}
    </fieldset>
  );
}

interface VerdictProps {
  readonly chapter: ChapterOutline;
  readonly prediction: Prediction;
  readonly outcome: FinaleResult | undefined;
  /** This is undefined if the cluster can't go on. */
  readonly onRepeat: (() => void) | undefined;
}

/** Compares a prediction with what happened in this run. */
export function Verdict({ chapter, prediction, outcome, onRepeat }: VerdictProps): ReactNode {
  const { words: all, locale } = useFinale();
  const words = all.question;
  const { answers, victims } = prediction.question;
  if (!outcome) return <Notice tone="info" title={words.unjudged} />;
  const isRight = outcome.answer === prediction.answer;
  const result = answers.find(({ id }) => id === outcome.answer)!.label[locale];
  return (
    <Notice
      className={styles.verdict}
      tone={isRight ? "ok" : "warn"}
      title={isRight ? words.right : words.wrong}
    >
      <p>{inlineMarkup(words.result(result, outcome.reason[locale]))}</p>
      {onRepeat && victims.length > 1 && (
        <div className={panel.actions}>
          <Button size="small" onClick={onRepeat}>
            {chapter.isFault ? words.repeat : words.repeatChange}
          </Button>
        </div>
      )}
    </Notice>
  );
}
