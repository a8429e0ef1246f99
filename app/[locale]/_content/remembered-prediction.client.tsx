"use client";

import { useMemo } from "react";
import { fromStoredOptions, storedPredictionId, toStoredOptions } from "@/lib/contract/prediction";
import { knownProgress, readerProgress } from "@/lib/progress/client/reader";
import { Prediction } from "@/lib/ui/predict/prediction";
import type { PredictionStore, PredictionView } from "@/lib/ui/predict/types";

/** A prediction, with its answer kept in the reader's progress. Without `lesson`, as in a lecture, nothing is kept. */
export function RememberedPrediction({
  lesson,
  ...view
}: PredictionView & { readonly lesson: string | undefined }) {
  const question = storedPredictionId(view.id);
  const store = useMemo<PredictionStore | undefined>(() => {
    if (lesson === undefined) return undefined;
    return {
      async load() {
        const stored = (await (await knownProgress())?.quizAnswers(lesson))?.get(question);
        return stored && fromStoredOptions(stored.options);
      },
      async save(answer, correct) {
        const progress = await readerProgress();
        await progress.answerQuiz(lesson, { question, options: toStoredOptions(answer), correct });
        if ((await progress.storage()) === "memory") throw new Error("this browser keeps nothing");
      },
    };
  }, [lesson, question]);
  return <Prediction {...view} store={store} />;
}
