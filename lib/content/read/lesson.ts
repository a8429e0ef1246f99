import type { Languages, Locale } from "@/lib/i18n/locales";
import type { ContentFiles } from "../files/files";
import { compileMdx } from "../compile/compile";
import { footnoteLabels } from "../compile/footnotes";
import { cannotBeShown, hasErrors } from "../issues/issue";
import { checkTypesetting } from "../check/typesetting";
import type { LessonFolder } from "../model/lesson-folder";
import { quizFor } from "./quiz";
import { dailyReviewMaterialOf } from "./daily-review";
import { toSyntaxIssue } from "../mdx/syntax";
import type { Lesson, Loaded } from "../model/types";

/**
 * Compiles a lesson in one language. Errors in the other language don't keep this one from being shown.
 * @param files the files of a computation that depends on the result
 */
export async function assembleLesson(
  id: string,
  folder: LessonFolder,
  locale: Locale,
  languages: Languages,
  files?: ContentFiles,
): Promise<Loaded<Lesson>> {
  const document = folder.documents[locale];
  const translation = folder.translations[locale];
  if (!document || !translation) return { ok: false, issues: folder.issues };

  const { title, summary = "", updated, objectives = [], sources } = document.frontMatter;
  const issuesOfText = folder.issues.filter(
    ({ file }) => file === document.file || folder.namedFiles.includes(file),
  );
  if (issuesOfText.some(cannotBeShown)) return { ok: false, issues: folder.issues };

  try {
    const compiled = await compileMdx(
      document.body,
      footnoteLabels[locale],
      folder.images[locale],
      document.tree,
      {
        links: folder.links[locale],
        attachments: folder.attachments[locale],
        lesson: { file: document.file, title },
      },
      files,
    );
    return {
      ok: true,
      issues: [...folder.issues, ...(await checkTypesetting(document))],
      value: {
        id,
        locale,
        ...compiled,
        ...(document.locale !== locale && { original: document.locale }),
        title,
        summary,
        minutes: document.minutes,
        readingMinutes: document.readingMinutes,
        ...(updated && { updated }),
        objectives,
        translation,
        sources: sources ?? [],
        headings: document.outline.headings
          .filter(({ isFold }) => !isFold)
          .map((heading) => ({
            id: heading.id,
            level: heading.level,
            text: heading.text,
          })),
        quiz: folder.quiz ? quizFor(folder.quiz, id, locale, languages) : [],
        dailyReview: await dailyReviewMaterialOf(document, folder.images[locale]),
      },
    };
  } catch (error) {
    return {
      ok: false,
      issues: hasErrors(issuesOfText)
        ? folder.issues
        : [...folder.issues, toSyntaxIssue(document.file, document.body, error)],
    };
  }
}
