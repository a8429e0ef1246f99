/**
 * Questions that are generated from a seed, so that their answers cannot be remembered. A generator
 * draws a case, runs a lab's reference solution on it, and asks about the outcome. It is the default
 * export of `generators/<id>.ts` in a lesson's folder.
 *
 * A page that asks such questions needs two things:
 *
 * - On the server, `await offeredGenerators()` from `@/lib/site/generators` returns the course's
 *   {@link GeneratorListing}s, in the course's order. Call it while the page renders, because that
 *   is how the static export finds the scripts. The list may be empty.
 * - In the browser, `<GeneratedQuestion>` from `@/lib/ui/question-generators/generated-question` takes
 *   {@link GeneratedQuestionProps}. It loads the generator, asks the question, and then shows the
 *   explanation. It stores nothing, and has no button to continue.
 */
import type { QuestionText } from "./rich-text";
import type { Text } from "./text";

/** One of a course's generators. It is plain data, so a client component can receive it. */
export interface GeneratorListing {
  /** Lower-case words joined by hyphens, at most 64 characters. It is unique in the course, and never changes. */
  readonly id: string;
  /** The id of its lesson. */
  readonly lesson: string;
  /** The id of the heading that teaches the idea. It is absent if a remix has dropped that heading. */
  readonly section?: string;
  /** The URL of its script, which is valid only on the page that asked for the list. */
  readonly script: string;
}

export interface GeneratedQuestionProps {
  /** The entry of `offeredGenerators()` that has the wanted id. */
  readonly generator: GeneratorListing;
  /** Any safe integer. A generator asks the same question for the same seed, in every language and engine. */
  readonly seed: number;
  readonly locale: keyof Text;
  /** Called once, when the student has checked their answer. */
  readonly onAnswer: (correct: boolean) => void;
  /** Called when the question could not be loaded. The component says so itself, and offers to try again. */
  readonly onError?: () => void;
}

/** The question as a student sees it before answering. Nothing in it gives the answer away. */
export interface Question {
  /** The situation, from top to bottom. */
  readonly given: readonly (Text | QuestionTable)[];
  readonly prompt: QuestionText;
  /** The student chooses any number of options, as in a quiz's question of `kind: multiple`. */
  readonly several?: true;
  /** Set if the student types a number. There are no options then. */
  readonly number?: { readonly unit?: Text | undefined };
  /** Their ids are "a", "b" and so on, in this order. */
  readonly options: readonly { readonly id: string; readonly text: QuestionText }[];
}

export interface QuestionTable {
  readonly caption: Text;
  readonly columns: readonly Text[];
  /** The first cell of a row is its heading. */
  readonly rows: readonly (readonly Text[])[];
}

/** The answer to a {@link Question}. An exam keeps it on the server. */
export interface Solution {
  /** The id of the right option, the ids of several from `joinOptions`, or the right number. */
  readonly answer: string;
  /** Set if an instructor accepts several options where a student can choose only one. Each of them is right. */
  readonly acceptsAny?: true;
  /** Set for a number. An answer may be off by the tolerance, and may end with the unit. */
  readonly number?: { readonly tolerance: number; readonly unit?: Text | undefined };
  /** The explanations, by the id of an option, or by the right number and the likely wrong ones. */
  readonly reasons: Readonly<Record<string, QuestionText>>;
}

export interface Generated {
  readonly question: Question;
  readonly solution: Solution;
}

/** The default export of a generator's script, which is an ES module that needs neither the DOM nor Node. Authors make one with ./generator.ts. */
export interface QuestionGenerator {
  readonly title?: Text | undefined;
  /** The id of the lesson's heading that teaches the idea. */
  readonly section: string;
  readonly examOnly?: boolean | undefined;
  readonly proposed?: boolean | undefined;
  generate(seed: number): Promise<Generated>;
}
