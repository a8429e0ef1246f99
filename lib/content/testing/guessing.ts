/** Answers generated questions from their options alone, for the tests. Not part of the product. */
import { max, mean, rollup, sum } from "d3-array";
import type { Generated } from "@/lib/contract/generated-question";

/** Rates an option. A guess takes the option with the highest rating. */
type Rating = (option: string, options: readonly string[]) => number;

const listWords = (text: string): string[] => text.match(/[A-Za-z_]+|\d+/g) ?? [];

/** The number of words to insert, delete or replace, so that one text becomes the other. */
function countEdits(from: string, to: string): number {
  const target = listWords(to);
  let row = [...target.keys(), target.length];
  for (const [index, word] of listWords(from).entries()) {
    const next = [index + 1];
    for (const [at, other] of target.entries())
      next.push(Math.min(row[at]! + Number(word !== other), row[at + 1]! + 1, next[at]! + 1));
    row = next;
  }
  return row.at(-1)!;
}

const ratings: Record<string, Rating> = {
  longest: (option) => option.length,
  shortest: (option) => -option.length,
  secondLongest(option, options) {
    const lengths = options.map(({ length }) => length).sort((a, b) => b - a);
    return Number(option.length === lengths[1]);
  },
  mostLikeTheOthers: (option, options) => -sum(options, (other) => countEdits(option, other)),
};

interface Paper {
  readonly options: readonly string[];
  /** The text of the right option. */
  readonly key: string;
}

/** The chance that a guess is right. Among options with the same rating, it picks at random. */
function chanceToWin({ options, key }: Paper, rate: Rating): number {
  const best = max(options, (option) => rate(option, options));
  const picked = options.filter((option) => rate(option, options) === best);
  return picked.includes(key) ? 1 / picked.length : 0;
}

function countEach(values: readonly string[]): Map<string, number> {
  return rollup(
    values,
    ({ length }) => length,
    (value) => value,
  );
}

/** The percentage of the questions that each strategy wins without reading the situation. */
export function measureBlindWins(all: readonly Generated[]): Record<string, number> {
  const timesAnswered = countEach(all.map(({ solution }) => solution.answer));
  const commonestAnswer = max(timesAnswered.values())! / all.length;
  if (all[0]?.question.number) return { answer: Math.round(100 * commonestAnswer) };

  const papers = all.map(({ question, solution }): Paper => ({
    options: question.options.map(({ text }) => text.en),
    key: question.options.find(({ id }) => id === solution.answer)!.text.en,
  }));
  const timesRight = countEach(papers.map(({ key }) => key));

  /** A student has practiced with all the other papers, and remembers their right answers. */
  const rateByPractice = (paper: Paper) => (option: string) =>
    (timesRight.get(option) ?? 0) - Number(option === paper.key);

  const shares: Record<string, number> = {
    position: commonestAnswer,
    answer: max(timesRight.values())! / all.length,
    mostOftenRight: mean(papers, (paper) => chanceToWin(paper, rateByPractice(paper)))!,
  };
  for (const [name, rate] of Object.entries(ratings))
    shares[name] = mean(papers, (paper) => chanceToWin(paper, rate))!;

  return Object.fromEntries(
    Object.entries(shares).map(([name, share]) => [name, Math.round(100 * share)]),
  );
}
