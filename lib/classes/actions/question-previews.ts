/**
 * Lets an instructor search and read the course's questions while setting up an exam. The results
 * include questions for exams only, and answers, so they need the same role as saving an exam.
 */
import { setImmediate as yieldToRequests } from "node:timers/promises";
import * as z from "zod";
import type { Generated, Question } from "@/lib/contract/generated-question";
import type { QuestionText, RichText } from "@/lib/contract/rich-text";
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { requireEditable, type Scope } from "../model/access";
import { generateToday } from "../model/drawn-questions";
import { withImages } from "../model/question-images";
import { listTaskSources } from "./exams";

export interface SearchableQuestion {
  readonly id: string;
  /** Everything that a student reads in it, in both languages. */
  readonly text: string;
  /** The prompt of a generator's sample 0. A quiz's question has none. */
  readonly samplePrompt?: Text | undefined;
}

export const questionPreviewSchema = z.object({
  source: z.string().max(200),
  /** The generator's seed. */
  sample: z.number().int().min(0).default(0),
});

function flattenRichText(text: RichText): string {
  return text.map((it) => (typeof it === "string" ? it : flattenRichText(it.children))).join("");
}

/** A rich text's plain strings are only summaries, which leave out its code blocks and tables. */
function listWordings({ en, zh, rich = {} }: QuestionText): string[] {
  return [en, zh, ...Object.values(rich).map(flattenRichText)];
}

function listTexts({ given, prompt, options }: Question): QuestionText[] {
  const situation = given.flatMap((part) =>
    "rows" in part ? [part.caption, ...part.columns, ...part.rows.flat()] : part,
  );
  return [...situation, prompt, ...options.map(({ text }) => text)];
}

/** A generator is represented by one sample. If that fails, its text is empty. */
export async function listSearchableQuestions(
  scope: Scope,
): Promise<{ questions: SearchableQuestion[] }> {
  await requireEditable(scope);
  const { generators } = await listTaskSources(scope);
  const questions: SearchableQuestion[] = [];
  for (const { id, prompt } of generators) {
    const sample = await generateToday(scope.examContent, id);
    const texts = sample ? listTexts(sample.question) : [];
    const wordings = new Set(texts.flatMap(listWordings));
    const samplePrompt = prompt ? undefined : sample?.question.prompt;
    questions.push({ id, text: [...wordings].join("\n"), samplePrompt });
    await yieldToRequests();
  }
  return { questions };
}

/** Returns a question as a student could get it, with its answer. Nothing is stored. */
export async function previewQuestion(
  scope: Scope,
  { source, sample }: z.infer<typeof questionPreviewSchema>,
): Promise<Generated> {
  await requireEditable(scope);
  const { generators } = await listTaskSources(scope);
  if (!generators.some(({ id }) => id === source)) throw new Problem("not-found");
  const generated = await scope.examContent?.generate(source, sample);
  if (!generated) throw new Problem("not-found");
  return withImages(scope, source, generated);
}
