import type { ReactNode } from "react";
import type { QuizQuestion } from "@/lib/content/model/types";
import type { RichText } from "@/lib/contract/rich-text";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import { renderText } from "@/lib/ui/quiz/rich-text";

/** Renders one of a question's texts, and marks its language if it is not translated. */
export function renderQuizText(
  { original }: QuizQuestion,
  text: string | RichText,
  locale: Locale,
): ReactNode {
  const rendered = renderText(text, locale);
  return original ? <span lang={languageTag[original]}>{rendered}</span> : rendered;
}
