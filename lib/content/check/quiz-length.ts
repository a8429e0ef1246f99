import { locales, type Locale } from "@/lib/i18n/locales";
import type { Quiz } from "../schema/quiz";
import { warningAt, type ContentIssue } from "../issues/issue";

type Question = Quiz["questions"][number];

/** A right answer may be this many times as long as the longest wrong one. Short options may differ by a few characters. */
const longestRatio = 1.3;
const fewCharacters = 8;

/** Readers do not see the target of a link or an image. */
const shownLength = (text: string): number => text.replace(/\]\([^)]*\)/g, "").length;

function longestOptionLengths(
  { options }: Question,
  locale: Locale,
): { right: number; wrong: number } {
  const longest = (correct: boolean) =>
    Math.max(
      ...options.map((one) => (!!one.correct === correct ? shownLength(one.text[locale]) : 0)),
    );
  return { right: longest(true), wrong: longest(false) };
}

/** Warns where a reader who always picks the longest option would do well. */
export function checkAnswerLengths(
  { questions }: Quiz,
  file: string,
  lineOf: (path: readonly PropertyKey[]) => number,
): ContentIssue[] {
  const singleChoice = questions.filter(
    ({ kind, options }) => kind !== "multiple" && options.length > 0,
  );
  const issues = singleChoice.flatMap((question) => {
    const guessable = locales
      .map((locale) => longestOptionLengths(question, locale))
      .find(({ right, wrong }) => right > Math.max(wrong * longestRatio, wrong + fewCharacters));
    if (!guessable) return [];
    const message = `"${question.id}" can be guessed: the right answer has ${guessable.right} characters, and the longest wrong one ${guessable.wrong}. Shorten it, or add detail to the wrong ones`;
    const line = lineOf(["questions", questions.indexOf(question), "id"]);
    return [warningAt("quiz-guessable", file, line, message)];
  });
  const longestIsRightCount = Math.max(
    ...locales.map(
      (locale) =>
        singleChoice
          .map((one) => longestOptionLengths(one, locale))
          .filter(({ right, wrong }) => right > wrong).length,
    ),
  );
  if (longestIsRightCount >= 3 && longestIsRightCount > singleChoice.length / 2) {
    const message = `the right answer is the longest option in ${longestIsRightCount} of ${singleChoice.length} questions. Reword some of them`;
    issues.push(warningAt("quiz-guessable", file, 1, message));
  }
  return issues;
}
