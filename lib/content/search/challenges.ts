import { breakItFiles } from "@/lib/contract/break-it";
import { fitsPracticeExam, practiceExamPath } from "@/lib/contract/practice-exam";
import { locales, type Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/challenges";
import type { SearchDocument } from "@/lib/search/index-file";
import type { ContentFiles } from "../files/files";
import { labsOf, missionsOf, readyLessons } from "../course/course";
import type { Course } from "../model/types";

/** "Break it", the practice exam and open problems. Their names in either language find them. */
export async function listChallengeDocuments(
  files: ContentFiles,
  course: Course,
  locale: Locale,
): Promise<SearchDocument[]> {
  function document(
    kind: "breakIt" | "exam" | "openProblem",
    path: string,
    title?: string,
  ): SearchDocument {
    const { name, text } = messages[locale][kind];
    const keywords = locales.map((each) => messages[each][kind].keywords).join(", ");
    const literals = keywords.split(",");
    return {
      kind: "challenge",
      path,
      title: title ?? name,
      within: "",
      keywords,
      literals,
      text,
      weight: 1,
    };
  }
  const labs = labsOf(readyLessons(course));
  const exercises = await Promise.all(
    labs.map(({ id }) => files.read(`build/labs/${id}/${breakItFiles.manifest}`)),
  );
  const hasBreakIt = course.references !== "never" && exercises.some((json) => json !== null);
  return [
    // The host's policy may close the exercises, and only the course's page knows that.
    ...(hasBreakIt ? [document("breakIt", `/${locale}/course#challenges`)] : []),
    ...(missionsOf(course).some(fitsPracticeExam)
      ? [document("exam", practiceExamPath(locale))]
      : []),
    ...labs.flatMap(({ id, openProblem: stage }) =>
      stage
        ? [document("openProblem", `/${locale}/labs/${id}#stage-${stage.id}`, stage.title)]
        : [],
    ),
  ];
}
