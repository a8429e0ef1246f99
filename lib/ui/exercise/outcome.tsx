import { exerciseFile, mistakeIn } from "@/lib/contract/exercise";
import { thrownBesideMessage } from "@/lib/contract/causes";
import { causeOf } from "@/lib/contract/language-hint";
import { engineMessage } from "@/lib/i18n/engine-message";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/exercise";
import type * as grading from "@/lib/i18n/messages/grading";
import { stopMessage } from "@/lib/i18n/stop-message";
import { LanguageHintList } from "../language-hints/language-hint-list";
import { MissingAwaitList } from "../language-hints/missing-await-list";
import { inlineMarkup } from "../mdx/inline-markup";
import styles from "./exercise.module.css";
import type { FinishedRun } from "./use-exercise";
import type { ExerciseView } from "./view";

export type StopMessages = (typeof grading.en)["stop"];

interface Props {
  readonly run: FinishedRun;
  readonly mistakes: ExerciseView["mistakes"];
  readonly locale: Locale;
  readonly stops: StopMessages;
}

/** Says whether a run passed, and if not, why. */
export function ExerciseResult({ run: { result, text }, mistakes, locale, stops }: Props) {
  const words = messages[locale];
  const { passed, stop, failure, at } = result;
  const trouble = stop ?? failure;
  // The most specific reason wins: Python or Go that broke the run, the author's advice, or the grader's message.
  const isLanguageHint = trouble !== undefined && causeOf(trouble) !== undefined;
  const mistake = isLanguageHint ? undefined : mistakeIn(mistakes, result, text);
  const advice = mistake?.text ?? inlineMarkup(failure?.message?.[locale] ?? "");
  const hints = trouble?.habits?.filter((hint) => hint.at.file === exerciseFile);
  const place = at && !mistake && words.line(at.line);
  const thrown = failure && (mistake ? failure.thrown : thrownBesideMessage(failure));
  const error = stop ? stopMessage(stop, locale) : thrown && engineMessage(thrown, locale);
  return (
    <div className={styles.outcome} data-outcome={passed ? "passed" : "failed"}>
      <div className={styles.advice}>
        <b>{passed ? words.passed : stop ? stops[stop.code].title : words.failed}</b>
        {locale !== "zh" && " "}
        {!isLanguageHint && advice}
      </div>
      {!isLanguageHint && (error || place) && (
        <p className={styles.error}>
          {place && <span>{place}</span>} {error && <code translate="no">{error}</code>}
        </p>
      )}
      {!mistake && <MissingAwaitList missingAwaits={failure?.missingAwaits} locale={locale} />}
      {!mistake && (
        <LanguageHintList habits={hints} locale={locale} place={({ line }) => words.line(line)} />
      )}
    </div>
  );
}
