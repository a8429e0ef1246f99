import type {
  LessonQuestions,
  QuizQuestion,
  DailyReviewPrediction,
} from "@/lib/content/model/types";
import type { GeneratorListing } from "@/lib/contract/generated-question";
import { storedPredictionId } from "@/lib/contract/prediction";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import type { DailyReviewItem } from "@/lib/progress/client/daily-review/schedule";
import { fetchJson } from "./fetch-json";
import { questionsUrl } from "./urls";

const loaded = new Map<string, Promise<LessonQuestions>>();

/** Fetches a lesson's questions once. A failed or withheld request is made again by the next call. */
export function lessonQuestions(locale: Locale, lesson: string): Promise<LessonQuestions> {
  const url = questionsUrl(locale, lesson);
  const questions = loaded.get(url) ?? fetchJson<LessonQuestions>(url);
  loaded.set(url, questions);
  const forget = () => loaded.delete(url);
  questions.then(({ isQuizWithheld }) => isQuizWithheld && forget(), forget);
  return questions;
}

/** An item's question, which is of one of three kinds, and its place in the course. */
export interface LoadedItem {
  readonly quiz?: QuizQuestion | undefined;
  readonly prediction?: DailyReviewPrediction | undefined;
  readonly generator?: GeneratorListing | undefined;
  readonly lessonTitle: string;
  readonly sectionTitle: string | undefined;
  /** The path of the section that teaches it. */
  readonly path: string;
  /** The language tag of the lesson, if it is not translated. */
  readonly lang: string | undefined;
}

/**
 * Returns null for a quiz's question that an exam withholds. Rejects if the lesson cannot be
 * fetched, or has lost the question since the page was opened.
 */
export async function loadItem(
  { kind, lesson, name }: DailyReviewItem,
  locale: Locale,
  generators: readonly GeneratorListing[],
): Promise<LoadedItem | null> {
  const questions = await lessonQuestions(locale, lesson);
  const { title, original, sections, quiz, predictions, isQuizWithheld } = questions;
  const question =
    kind === "generator"
      ? { generator: generators.find(({ id }) => id === name) }
      : {
          quiz: quiz.find(({ id }) => id === name),
          prediction: predictions.find(({ id }) => storedPredictionId(id) === name),
        };
  const found = question.generator ?? question.quiz ?? question.prediction;
  if (!found && isQuizWithheld) return null;
  if (!found) throw new Error(`The lesson ${lesson} has no question ${name}`);
  const sectionTitle = new Map(Object.entries(sections)).get(found.section ?? "");
  return {
    ...question,
    lessonTitle: title,
    sectionTitle,
    path: `/${locale}/learn/${lesson}${sectionTitle ? `#${found.section}` : ""}`,
    lang: original && languageTag[original],
  };
}
