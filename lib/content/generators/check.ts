import type { Generated, QuestionGenerator } from "@/lib/contract/generated-question";
import { messageOf } from "@/lib/contract/message-of";
import type { Text } from "@/lib/contract/text";
import type { Languages } from "@/lib/i18n/locales";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { rejectIfNeverSettled } from "../files/reject-if-never-settled";
import { checkNotTypeset } from "../check/not-typeset";
import type { FoundGenerator } from "./read";

const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

/** Runs each generator on a few seeds, and reports its first problem. */
export async function checkGenerators(
  generators: readonly Pick<FoundGenerator, "file" | "generator">[],
  languages: Languages,
): Promise<ContentIssue[]> {
  const issues: ContentIssue[] = [];
  for (const { file, generator } of generators) {
    const problem = await generatorProblem(generator, languages);
    if (problem) issues.push(errorAt("generator-failed", file, 1, problem));
    else issues.push(...checkMarkup(await generator.generate(seeds[0]!), file));
  }
  return issues;
}

/** A generator runs in the browser, which has neither a Markdown parser nor KaTeX. */
function checkMarkup(generated: Generated, file: string): ContentIssue[] {
  const texts = textsOf(generated).flatMap(({ en, zh }) => [en, zh]);
  if (texts.some((text) => /\[.*\]\(.+\)/.test(removeCode(text)))) {
    const message =
      "a generated question shows images and links as source. Write such a question in quiz.yaml";
    return [warningAt("markup-literal", file, 1, message)];
  }
  return texts.flatMap((text) => checkNotTypeset(text, file, () => 1)).slice(0, 1);
}

async function generatorProblem(
  generator: QuestionGenerator,
  languages: Languages,
): Promise<string | undefined> {
  const questions = new Set<string>();
  for (const seed of seeds) {
    const generate = () => rejectIfNeverSettled("draw()", generator.generate(seed));
    try {
      const first = await generate();
      const problem =
        JSON.stringify(first) === JSON.stringify(await generate())
          ? findQuestionProblem(first, languages)
          : "two runs made different questions. Use only `random`, and keep no state between calls";
      if (problem) return `with the seed ${seed}, ${problem}`;
      questions.add(JSON.stringify(first.question.given) + JSON.stringify(first.question.prompt));
    } catch (error) {
      return `with the seed ${seed}, ${messageOf(error)}`;
    }
  }
  return questions.size > 1 ? undefined : "every seed makes the same question. Draw with `random`";
}

/** The defect that keeps a student from answering this question, if it has one. */
export function findQuestionProblem(
  generated: Generated,
  languages: Languages,
): string | undefined {
  const { given, prompt, options, number } = generated.question;
  if (!number && options.length < 2) return "the question has fewer than two distinct options";
  for (const part of given) {
    if ("rows" in part && part.rows.some((row) => row.length !== part.columns.length))
      return `a row of the table "${part.caption.en}" does not have one cell for each column`;
  }
  const requiredTexts = [prompt, ...options.map(({ text }) => text)];
  requiredTexts.push(...Object.values(generated.solution.reasons));
  for (const language of languages) {
    if (requiredTexts.some((text) => text[language].trim() === ""))
      return "the prompt, an option or a reason is empty";
    const texts = options.map(({ text }) => text[language]);
    const repeated = texts.find((text, index) => texts.indexOf(text) < index);
    if (repeated) return `two options have the text "${repeated}"`;
    const broken = textsOf(generated).find((text) => missingValue.test(removeCode(text[language])));
    if (broken) return `a text has a missing value: "${broken[language]}"`;
  }
  return undefined;
}

const missingValue = /\bundefined\b|\bNaN\b|\[object Object\]/;

/** A question about code may mean `undefined`, so code is left out. */
const removeCode = (text: string): string => text.replace(/`[^`]*`/g, "");

/** All texts of a question and its solution. */
export function textsOf({ question, solution }: Generated): Text[] {
  return [
    ...question.given.flatMap((part) =>
      "rows" in part ? [part.caption, ...part.columns, ...part.rows.flat()] : part,
    ),
    question.prompt,
    ...question.options.map(({ text }) => text),
    ...Object.values(solution.reasons),
  ];
}
