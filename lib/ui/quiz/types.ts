import type { ReactNode } from "react";

/** A question as it is shown. Its texts are already rendered. */
export interface QuizQuestionView {
  readonly id: string;
  readonly several: boolean;
  /** It repeats a prediction, and is shown only to a reader who has answered it before. */
  readonly isRepeat?: boolean | undefined;
  readonly prompt: ReactNode;
  /** Set if the answer is a typed number. There are no options then. */
  readonly number?: NumberView | undefined;
  readonly options: readonly {
    readonly id: string;
    readonly text: ReactNode;
    /** These two are missing until the key has loaded. */
    readonly correct?: boolean;
    readonly explanation?: ReactNode;
  }[];
}

export interface NumberView {
  readonly unit?: string | undefined;
  /** It is missing until the key has loaded. */
  readonly mark?: (typed: string) => MarkedNumber;
}

export interface MarkedNumber {
  /** Why the text cannot be marked, and what to type. */
  readonly problem: string | undefined;
  readonly isRight: boolean;
  /** Says how the text was read. */
  readonly reading: string | undefined;
  /** Says what the answer is. */
  readonly key: string;
  readonly explanation: ReactNode;
}

/** A quiz's questions with their answers, or the reason why there are none. */
export type KeyedQuiz = readonly QuizQuestionView[] | "withheld" | "notLoaded";

/** Where answers are kept. Both reject when the browser refuses storage; the quiz then says so and goes on. */
export interface QuizStore {
  /** Option ids by question id. A number is encoded by `toStoredOptions`. */
  load(): Promise<ReadonlyMap<string, readonly string[]>>;
  save(question: string, options: readonly string[], correct: boolean): Promise<void>;
}

export interface QuizStrings {
  /** With {number} and {total} in it. */
  readonly number: string;
  readonly several: string;
  /** The label of the field for a number. */
  readonly typed: string;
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
