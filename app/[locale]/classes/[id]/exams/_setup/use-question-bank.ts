import { useCallback, useState } from "react";
import type { SearchableQuestion } from "@/lib/classes/actions/question-previews";
import type { Generated } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import { type Loaded, useLoaded } from "@/lib/ui/loading/use-loaded";
import { send } from "../../../_parts/forms.client";

/** The URLs of the actions `list-questions` and `preview-question`. */
export type QuestionUrls = Readonly<Record<"list" | "preview", string>>;

/** The course's questions. The page has only their titles, and loads the rest when it is needed. */
export interface QuestionBank {
  /** By id. They are loaded once, after the first call of `requestTexts`. */
  readonly texts: Loaded<ReadonlyMap<string, SearchableQuestion>>;
  readonly requestTexts: () => void;
  readonly loadSample: (source: string, sample: number) => Promise<Generated>;
}

async function fetchValue<T>(locale: Locale, url: string, body: object): Promise<T> {
  const reply = await send<T>(locale, url, body);
  if (reply.error !== undefined) throw new Error(reply.error);
  return reply.value;
}

export function useQuestionBank(locale: Locale, { list, preview }: QuestionUrls): QuestionBank {
  const [isWanted, setWanted] = useState(false);
  const loadTexts = useCallback(async () => {
    const { questions } = await fetchValue<{ questions: SearchableQuestion[] }>(locale, list, {});
    return new Map(questions.map((question) => [question.id, question]));
  }, [locale, list]);
  return {
    texts: useLoaded(loadTexts, isWanted),
    requestTexts: useCallback(() => setWanted(true), []),
    loadSample: useCallback(
      (source, sample) => fetchValue(locale, preview, { source, sample }),
      [locale, preview],
    ),
  };
}
