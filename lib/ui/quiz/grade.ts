import { fromStoredOptions } from "@/lib/contract/prediction";
import type { QuizQuestionView } from "./types";

/** The answer to a numeric question is a set with the typed text. */
export const typedIn = ([typed = ""]: ReadonlySet<string>): string => typed;

/** After an exam, an instructor can accept several options of a question that allows one choice. */
export function isAnsweredRight(
  { number, several, options }: QuizQuestionView,
  answer: ReadonlySet<string>,
): boolean {
  if (number) return number.mark?.(typedIn(answer)).isRight ?? false;
  if (several) return isCorrect(options, answer);
  return options.some(({ id, correct }) => correct && answer.has(id));
}

/** A stored answer. It is empty if it does not fit the question any more. */
export function restoreAnswer(
  { number, options }: QuizQuestionView,
  stored: readonly string[],
): ReadonlySet<string> {
  if (!number) return stillOffered(options, stored);
  const typed = fromStoredOptions(stored);
  return new Set(/\p{N}/u.test(typed) ? [typed] : []);
}

/** Whether exactly the correct options are chosen; order and position mean nothing. */
export function isCorrect(
  options: readonly { readonly id: string; readonly correct?: boolean }[],
  chosen: ReadonlySet<string>,
): boolean {
  return options.every((option) => option.correct === chosen.has(option.id));
}

/** The stored options that the question still has: ids of options that were taken out of it mean nothing now. */
export function stillOffered(
  options: readonly { readonly id: string }[],
  stored: readonly string[],
): ReadonlySet<string> {
  return new Set(stored.filter((id) => options.some((option) => option.id === id)));
}
