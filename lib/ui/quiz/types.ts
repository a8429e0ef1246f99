import type { ReactNode } from "react";

interface AskedOption {
  readonly id: string;
  readonly text: ReactNode;
}

export interface OptionKey {
  readonly correct: boolean;
  readonly explanation: ReactNode;
}

/** A question without its answer. Its texts are already rendered. */
export interface AskedQuestion {
  readonly id: string;
  readonly several: boolean;
  /** It repeats a prediction, and is shown only to a reader who has answered it before. */
  readonly isRepeat?: boolean | undefined;
  readonly prompt: ReactNode;
  readonly options: readonly AskedOption[];
}

export interface QuizQuestionView extends AskedQuestion {
  readonly options: readonly (AskedOption & OptionKey)[];
}

/** A quiz's answers, by the id of the question and then by that of the option. */
export type QuizKey = ReadonlyMap<string, ReadonlyMap<string, OptionKey>>;

/** Where answers are kept. Both reject when the browser refuses storage; the quiz then says so and goes on. */
export interface QuizStore {
  /** Option ids by question id. */
  load(): Promise<ReadonlyMap<string, readonly string[]>>;
  save(question: string, options: readonly string[], correct: boolean): Promise<void>;
}

export interface QuizStrings {
  /** With {number} and {total} in it. */
  readonly number: string;
  readonly several: string;
  readonly check: string;
  readonly again: string;
  readonly choose: string;
  readonly right: string;
  readonly wrong: string;
  readonly optionRight: string;
  readonly optionWrong: string;
  readonly missed: string;
  /** With {correct} and {total} in it. */
  readonly score: string;
  readonly notKept: string;
  readonly notLoaded: string;
  readonly withheld: string;
}
