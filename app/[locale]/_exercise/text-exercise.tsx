/** The server renders the frames, because naming their style sheets here sends them with the page, ahead of the script. */
import { exerciseUrls, readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import type { CompareProps } from "@/lib/ui/exercise/compare";
import compare from "@/lib/ui/exercise/compare.module.css";
import exercise from "@/lib/ui/exercise/exercise.module.css";
import type { ExerciseView } from "@/lib/ui/exercise/view";
import { LazyCompare, LazyExercise } from "./lazy.client";

interface Props {
  readonly view: ExerciseView;
  /** A lecture and an author's proof have none, and keep nothing. */
  readonly lesson: string | undefined;
  readonly locale: Locale;
}

/** `<Exercise>` in a lesson. */
export async function TextExercise({ view, lesson, locale }: Props) {
  const index = await readSandboxIndex();
  return (
    <div className={exercise.frame}>
      <LazyExercise
        key={`${lesson}.${view.id}`}
        name={lesson && `${lesson}.${view.id}`}
        view={view}
        urls={{ ...exerciseUrls(index), sandbox: sandboxUrls(index) }}
        locale={locale}
        stops={messages[locale].grading.stop}
      />
    </div>
  );
}

/** `<Compare>` in a text. */
export function TextCompare(props: Omit<CompareProps, "items">) {
  return (
    <div className={compare.frame} data-compare>
      <LazyCompare {...props} />
    </div>
  );
}
