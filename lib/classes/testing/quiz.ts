/** Fixtures for the tests of a quiz's questions in exams. Not part of the product. */
import { joinOptions } from "@/lib/contract/chosen-options";
import { generator } from "@/lib/contract/generator";
import type { Scope } from "../model/access";
import type { ExamContent } from "../model/exam-content";
import { tallyAnswers, type WordingTally } from "../reports/answer-tally";
import { getExamOverview } from "../reports/exam-overview";

/** A question whose options are named by their texts. Each explanation is "Why" and that text. */
export interface WrittenQuestion {
  id: string;
  prompt: string;
  options: string[];
  key: string[];
  several?: true;
}

/** Adds questions to a course. A test can edit them later, as an author would. */
export function withQuiz(course: ExamContent, quiz: readonly WrittenQuestion[]): ExamContent {
  const find = (id: string) => quiz.find((each) => each.id === id);
  return {
    ...course,
    async generators() {
      const others = (await course.generators()).filter(({ id }) => !find(id));
      const questions = quiz.map(({ id, prompt }) => ({ id, prompt: { en: prompt, zh: prompt } }));
      return [...others, ...questions.map((each) => ({ ...each, lesson: "intro" }))];
    },
    version: async (id) => find(id) && JSON.stringify(find(id)),
    async generate(id, seed) {
      const written = find(id);
      if (!written) return course.generate(id, seed);
      const options = written.options.map((value) => ({ value, reason: `Why ${value}` }));
      const draft = { ...written, given: [], answer: joinOptions(written.key), options };
      return generator({ section: id, draw: () => draft }).generate(seed);
    },
  };
}

/** One question of an exam, as the results page has it. */
export async function getTally(
  teacher: Scope,
  examId: string,
  source: string,
): Promise<WordingTally[]> {
  const tallies = await tallyAnswers(teacher, await getExamOverview(teacher, examId), [source]);
  return tallies.get(source) ?? [];
}

/** The ids that the page sends when these options are ticked, in every wording. */
export async function findOptionIds(
  teacher: Scope,
  examId: string,
  source: string,
  texts: readonly string[],
): Promise<string[]> {
  const options = (await getTally(teacher, examId, source)).flatMap((each) => each.options);
  return options.filter(({ text }) => texts.includes(text.en)).map(({ id }) => id);
}
