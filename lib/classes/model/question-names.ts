/**
 * Names an exam's questions and their keys (the right options) in notices, dialogs and the history.
 * A `source` is the id of a fixed question from a quiz, or of a generator of questions.
 */
import { splitOptions } from "@/lib/contract/chosen-options";
import type { Generated } from "@/lib/contract/generated-question";
import { describeNumberKey } from "@/lib/contract/marking";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { clip } from "@/lib/i18n/names";
import type { ExamContent } from "./exam-content";

const maxLength = 60;

/** Returns the start of a prompt, on one line and without backticks. */
export function shortenPrompt(prompt: string): string {
  const line = prompt.replaceAll("`", "").replace(/\s+/g, " ").trim();
  return line.length > maxLength ? `${clip(line, maxLength).trimEnd()}…` : line;
}

/**
 * Returns the prompt of a fixed question. A generator writes a different prompt for each student,
 * so its title stands in. Despite its name, `generators()` lists the fixed questions too.
 */
export async function findPrompt(
  content: ExamContent | undefined,
  source: string,
): Promise<Text | undefined> {
  const questions = await content?.generators();
  const question = questions?.find(({ id }) => id === source);
  return question?.prompt ?? question?.title;
}

/**
 * Names a question by the start of its prompt, followed by its id, because several prompts can
 * start with the same words. Without a prompt, the name is only the id.
 */
export function nameQuestion(source: string, prompt: Text | undefined): Text {
  if (!prompt) return { en: source, zh: source };
  return {
    en: `“${shortenPrompt(prompt.en)}” (${source})`,
    zh: `“${shortenPrompt(prompt.zh)}”（${source}）`,
  };
}

/**
 * Quotes the right options, as in `“A” or “B”`. If students' copies of the question have different
 * keys, each key is listed once, and they are separated by slashes.
 * @param papers the question as each student got it
 */
export function nameKeys(papers: readonly Generated[]): Text {
  function nameIn(locale: Locale): string {
    const names = papers.map(({ question, solution }) => {
      if (solution.number) return describeNumberKey(solution)[locale];
      const right = question.options.filter(({ id }) => splitOptions(solution.answer).includes(id));
      const quoted = right.map(({ text }) => `“${shortenPrompt(text[locale])}”`).sort();
      const type = solution.acceptsAny ? "disjunction" : "conjunction";
      return new Intl.ListFormat(locale, { type }).format(quoted);
    });
    return [...new Set(names)].sort().join(" / ");
  }
  return { en: nameIn("en"), zh: nameIn("zh") };
}
