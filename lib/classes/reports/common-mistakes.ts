/**
 * Finds the common wrong answers to an exam's generated questions. Each student has their own
 * options, but a generator explains one mistake in the same words, apart from the case's names and
 * numbers. So the answers are grouped by their explanations, which every stored paper has.
 */
import { groups, sum } from "d3-array";
import { splitOptions } from "@/lib/contract/chosen-options";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import { explainMistake, isRightAnswer } from "@/lib/contract/marking";
import type { QuestionText } from "@/lib/contract/rich-text";
import type { Scope } from "../model/access";
import { describeTyped, loadPapers, type Paper } from "./answer-tally";
import type { ExamOverview } from "./exam-overview";

interface WrongAnswer {
  readonly answer: QuestionText;
  readonly isUnreadable?: boolean | undefined;
  /** Missing if the generator gives none, or the course has removed the option. */
  readonly reason: QuestionText | undefined;
}

export interface MistakeTally {
  /** The number of final results, including the right and the empty ones. */
  readonly answers: number;
  /** The most chosen come first. Each has the texts of one student's paper. */
  readonly mistakes: readonly (WrongAnswer & { readonly chosen: number })[];
}

const mostMistakes = 3;

/** Returns the tallies by id, for those `sources` that are generators and got a wrong answer. */
export async function tallyMistakes(
  scope: Scope,
  exam: ExamOverview,
  sources: readonly string[],
): Promise<Map<string, MistakeTally>> {
  const generators = sources.filter((source) => !isFixedQuestion(source));
  const tallies = new Map<string, MistakeTally>();
  for (const [source, papers] of await loadPapers(scope, exam, generators)) {
    const mistakes = groups(papers.flatMap(listWrongAnswers), identifyMistake)
      .map(([, alike]) => ({ ...alike[0]!, chosen: alike.length }))
      .sort((a, b) => b.chosen - a.chosen)
      .slice(0, mostMistakes);
    const answers = sum(papers, (paper) => paper.answers.length);
    if (mistakes.length > 0) tallies.set(source, { answers, mistakes });
  }
  return tallies;
}

/** No answer is wrong on a paper whose key is in doubt. */
function listWrongAnswers({ question, key, answers }: Paper): WrongAnswer[] {
  if (!key) return [];
  if (question.number) {
    return answers.flatMap((typed) => {
      if (!typed || isRightAnswer(key, typed)) return [];
      const { text, isUnreadable } = describeTyped(typed, question.number?.unit);
      return { answer: text, isUnreadable, reason: explainMistake(key, typed) };
    });
  }

  const wrong = question.options.filter(({ id }) => !splitOptions(key.answer).includes(id));
  return answers
    .flatMap((answer) => wrong.filter(({ id }) => splitOptions(answer).includes(id)))
    .map(({ id, text }) => ({ answer: text, reason: key.reasons[id] }));
}

/** Returns the explanation with `#` for each piece of code, number, name such as n1, or list of those. */
function identifyMistake({ answer, isUnreadable, reason = answer }: WrongAnswer): string {
  if (isUnreadable) return "";
  return reason.en
    .replace(/`[^`]*`|[\w-]*\d+(\.\d+)?/g, "#")
    .replace(/#((, | and |、| 和 )#)+/g, "#");
}
