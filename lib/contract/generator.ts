/** The authors' API for question generators. Their result is in ./generated-question.ts. */
import type { Random } from "@/lib/sim/capabilities";
import { randomFrom, stream } from "@/lib/sim/random/streams";
import { joinOptions, splitOptions } from "./chosen-options";
import type { Generated, Question, QuestionGenerator, Solution } from "./generated-question";
import { needsTolerance, roundOff } from "./number-key";
import { isWithin } from "./tolerance";
import type { QuestionText } from "./rich-text";
import { toText, type Text, type WrittenText } from "./text";

export type { Random };
/** A `Simulation` of code that uses promises needs this as its `drain`. */
export { settled as drain } from "./settled";

export interface DraftTable {
  readonly caption: WrittenText;
  readonly columns: readonly WrittenText[];
  /** The first cell of a row is its heading. */
  readonly rows: readonly (readonly WrittenText[])[];
}

export interface DraftOption {
  /** It is compared with the draft's `answer`. Of several options with one value, only the first is offered. */
  readonly value: string;
  /** The value is shown if there is no text. */
  readonly text?: WrittenText;
  /** Why the option is right or wrong in this case. */
  readonly reason?: WrittenText | undefined;
}

/** A question about one case. A plain string stands for both languages, which suits names and numbers. */
interface DraftCase {
  readonly given: readonly (WrittenText | DraftTable)[];
  readonly prompt: WrittenText;
}

/** A question with options. */
export interface Draft extends DraftCase {
  /** The outcome of the run, which is the value of one option. */
  readonly answer: string;
  readonly options: readonly DraftOption[];
  /** Shows the options in the given order, such as that of a table. By default they are shuffled. */
  readonly keepOrder?: boolean;
}

/** A question whose answer is a number that the student types. */
export interface NumberDraft extends DraftCase {
  readonly answer: number;
  /** How far off an answer may be. The default is 0. */
  readonly tolerance?: number | undefined;
  readonly unit?: WrittenText | undefined;
  /** How the answer comes about. */
  readonly reason?: WrittenText | undefined;
  /** Likely wrong numbers. A student who types one sees its reason, and the results count them. */
  readonly mistakes?: readonly Reasoned<number>[];
}

/** A quiz's question. With `several`, its answer is the right values, joined by commas. */
export type QuizDraft = ((Draft & { readonly several?: true }) | NumberDraft) & {
  readonly prompt: QuestionText;
};

type Drawn = Draft | NumberDraft | undefined;

export interface GeneratorDefinition<Variant extends string> {
  /** Names the question in an exam's results. The default is the text of the heading `section`. */
  readonly title?: WrittenText;
  /** The id of the lesson's heading that teaches the idea. */
  readonly section: string;
  /** Keeps it for exams, so that no browser gets its script. */
  readonly examOnly?: boolean;
  /** With false, an exam asks it only if the instructor picks it. */
  readonly proposed?: boolean;
  /** Kinds of case, of which the seed picks one. They keep a rare outcome as likely as a common one. */
  readonly variants?: readonly Variant[];
  /**
   * Draws a case with `random`, and runs the real code on it. If the case is unsuitable, such as a
   * tie or another variant than the wanted one, it returns undefined and is called again.
   */
  draw(random: Random, variant: Variant): Drawn | Promise<Drawn>;
}

const mostDraws = 1000;

export function generator<const Variant extends string = "">(
  definition: GeneratorDefinition<Variant>,
): QuestionGenerator {
  const { title, section, examOnly, proposed, variants = ["" as Variant] } = definition;
  return {
    title: title ? toText(title) : undefined,
    section,
    examOnly,
    proposed,
    async generate(seed) {
      const random = randomFrom(() => stream(seed, "question", section));
      const variant = random.pick(variants);
      for (let draws = 0; draws < mostDraws; draws++) {
        const draft = await definition.draw(random, variant);
        if (draft) return "options" in draft ? finishChoice(draft, random) : finishNumber(draft);
      }
      const wanted = variant && ` of the variant "${variant}"`;
      throw new Error(`draw() found no suitable case${wanted} in ${mostDraws} calls`);
    },
  };
}

function removeRepeated(options: readonly DraftOption[]): DraftOption[] {
  return options.filter(
    (option, index) => options.findIndex(({ value }) => value === option.value) === index,
  );
}

/** Separates the question from its solution. Ids are given after shuffling, so they reveal nothing. */
function finishChoice(draft: Draft & { several?: true }, random: Random): Generated {
  const distinct = removeRepeated(draft.options);
  const options = (draft.keepOrder ? distinct : shuffled(random, distinct)).map(
    (option, index) => ({ ...option, id: String.fromCharCode(97 + index) }),
  );
  const { several } = draft;
  const answers = several ? splitOptions(draft.answer) : [draft.answer];
  const right = options.filter(({ value }) => answers.includes(value));
  if (right.length === 0) {
    const values = distinct.map(({ value }) => `"${value}"`).join(", ");
    throw new Error(`the answer "${draft.answer}" is not among the options ${values}`);
  }
  return {
    question: {
      ...finishCase(draft),
      ...(several && { several }),
      options: options.map(({ id, value, text = value }) => ({ id, text: toQuestionText(text) })),
    },
    solution: {
      answer: joinOptions(right.map(({ id }) => id)),
      reasons: toReasons(options.map(({ id, reason }) => [id, reason])),
    },
  };
}

function finishNumber(draft: NumberDraft): Generated {
  const { tolerance = 0, mistakes = [] } = draft;
  if (!Number.isFinite(draft.answer))
    throw new Error(`without options, the answer must be a number, but is "${draft.answer}"`);
  if (!Number.isFinite(tolerance) || tolerance < 0)
    throw new Error(`the tolerance must be a number of at least 0, but is "${tolerance}"`);

  const answer = roundOff(draft.answer);
  if (draft.tolerance === undefined && needsTolerance(answer))
    throw new Error(`nobody will type all digits of the answer ${answer}. Give it a tolerance`);

  const unit = draft.unit ? { unit: toText(draft.unit) } : {};
  // They are reversed, so that the first reason for a number is the one that stays.
  const wrong = mistakes
    .filter(([value]) => !isWithin(value, answer, tolerance))
    .map(([value, reason]) => [`${roundOff(value)}`, reason] as const)
    .reverse();
  return {
    question: { ...finishCase(draft), number: unit, options: [] },
    solution: {
      answer: `${answer}`,
      number: { tolerance, ...unit },
      reasons: toReasons([[`${answer}`, draft.reason], ...wrong]),
    },
  };
}

function finishCase({ given, prompt }: DraftCase): Pick<Question, "given" | "prompt"> {
  const parts = given.map((part) =>
    typeof part === "object" && "rows" in part
      ? {
          caption: toText(part.caption),
          columns: part.columns.map(toText),
          rows: part.rows.map((row) => row.map(toText)),
        }
      : toText(part),
  );
  return { given: parts, prompt: toQuestionText(prompt) };
}

function toReasons(
  written: readonly (readonly [string, WrittenText | undefined])[],
): Solution["reasons"] {
  return Object.fromEntries(
    written.flatMap(([key, reason]) => (reason ? [[key, toQuestionText(reason)]] : [])),
  );
}

/** An exam's draft may come from a quiz, whose texts are already compiled. */
function toQuestionText(written: WrittenText | QuestionText): QuestionText {
  const isRich = typeof written === "object" && "rich" in written;
  return isRich
    ? { ...toText(written), rich: written.rich, digests: written.digests }
    : toText(written);
}

/** A copy of the items in random order. */
export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.int(0, rest.length - 1), 1));
}

/** An outcome, and the reasoning that leads to it. */
export type Reasoned<Outcome> = readonly [outcome: Outcome, reason: WrittenText];

/**
 * Offers the right outcome and those of three mistakes. It returns undefined if fewer than three
 * mistakes lead to different wrong outcomes, because such a case tests too little.
 */
export function offerOutcomes<Outcome>(
  random: Random,
  describe: (outcome: Outcome) => WrittenText,
  right: Reasoned<Outcome>,
  mistakes: readonly Reasoned<Outcome>[],
): Pick<Draft, "answer" | "options"> | undefined {
  const all = [right, ...mistakes].map(([outcome, reason]) => {
    const text = toText(describe(outcome));
    return { value: text.en, text, reason };
  });
  const [key, ...wrong] = removeRepeated(all);
  if (!key || wrong.length < 3) return undefined;

  // The key's rank among the options varies, so that choosing the middle value is no strategy.
  const isLower = ({ value }: DraftOption) =>
    value.length === key.value.length ? value < key.value : value.length < key.value.length;
  const lower = shuffled(random, wrong.filter(isLower));
  const higher = shuffled(random, wrong).filter((option) => !isLower(option));
  const rank = random.int(Math.max(0, 3 - higher.length), Math.min(3, lower.length));
  return {
    answer: key.value,
    options: [key, ...lower.slice(0, rank), ...higher.slice(0, 3 - rank)],
  };
}

/** Like {@link offerOutcomes}, for a number that the student types. */
export function numberOutcome(
  [answer, reason]: Reasoned<number>,
  mistakes: readonly Reasoned<number>[],
): Pick<NumberDraft, "answer" | "reason" | "mistakes"> | undefined {
  const wrong = new Set(mistakes.map(([value]) => roundOff(value)));
  wrong.delete(roundOff(answer));
  return wrong.size < 3 ? undefined : { answer, reason, mistakes };
}

/**
 * Offers an outcome that has several parts. If each wrong option had one mistake, a majority vote on
 * each part would reveal the key. So two mistakes in different parts are offered, alone and together.
 */
export function offerCombinations<Part>(
  random: Random,
  describe: (parts: readonly Part[]) => WrittenText,
  right: Reasoned<readonly Part[]>,
  mistakes: readonly Reasoned<readonly Part[]>[],
): Pick<Draft, "answer" | "options"> | undefined {
  const [key] = right;
  const isWrong = (part: Part | undefined, index: number) => part !== key[index];
  const visible = mistakes.filter(([parts]) => parts.some(isWrong));
  const pairs = visible
    .flatMap((first, index) => visible.slice(index + 1).map((second) => [first, second] as const))
    .filter(
      ([[a], [b]]) => !a.some((part, index) => isWrong(part, index) && isWrong(b[index], index)),
    );
  if (pairs.length === 0) return undefined;

  const [first, second] = random.pick(pairs);
  const both = first[0].map((part, index) => (isWrong(part, index) ? part : second[0][index]!));
  const reason = sentences(
    { en: "That has two mistakes.", zh: "这里有两处错误。" },
    toText(first[1]),
    toText(second[1]),
  );
  return offerOutcomes(random, describe, right, [first, second, [both, reason]]);
}

/** A table whose rows are numbered from 1, in a column before `columns`. */
export function numbered({ caption, columns, rows }: DraftTable): DraftTable {
  return {
    caption,
    columns: [{ en: "No.", zh: "序号" }, ...columns],
    rows: rows.map((row, index) => [`${index + 1}`, ...row]),
  };
}

/** "a, b and c" in each language. It does without `Intl`, whose output differs between engines. */
export function listed(items: readonly WrittenText[]): Text {
  const join = (language: keyof Text, comma: string, and: string) => {
    const texts = items.map((item) => toText(item)[language]);
    return [texts.slice(0, -1).join(comma), texts.at(-1)].filter(Boolean).join(and);
  };
  return { en: join("en", ", ", " and "), zh: join("zh", "、", " 和 ") };
}

/** Joins sentences into one text. Those that are false or undefined are left out. */
export function sentences(...parts: readonly (Text | false | undefined)[]): Text {
  const texts = parts.filter((part) => typeof part === "object");
  return { en: texts.map(({ en }) => en).join(" "), zh: texts.map(({ zh }) => zh).join("") };
}
