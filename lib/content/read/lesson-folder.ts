import type { Locale } from "@/lib/i18n/locales";
import { checkText } from "../check/text";
import { isDraftFolder } from "../files/draft-mark";
import type { ContentFiles } from "../files/files";
import { errorAt, type ContentIssue } from "../issues/issue";
import { readAttachments } from "../mdx/attachments";
import type { TextAttachments, TextImages, PublicFile, TextLinks } from "../model/assets";
import { readImages } from "../mdx/image";
import { checkLessonFile } from "../check/house-style";
import { resolveLinks } from "../check/link";
import { applyStrictRules, omitHouseRules } from "../check/strictness";
import type { KnownIds } from "../model/known-ids";
import { readTextFiles } from "../course/languages";
import { readLessonText, type ParsedLesson } from "../document/lesson-document";
import type { LessonDocument } from "../model/document";
import { manifestFile } from "../course/manifest";
import { checkUtf8 } from "../files/decode";
import { predictionsIn } from "../document/predictions";
import { examQuestionsOf, parseQuiz, publicQuiz } from "./quiz";
import { compileQuiz } from "../questions/compile-quiz";
import { checkPlaceholders } from "../check/placeholders";
import { compareTranslation } from "../check/translation";
import { checkTranslated } from "../check/untranslated";
import type { ManifestLesson, TranslationState } from "../model/types";
import type { ImportedFiles } from "../bundle/run-code";
import type { LessonFolder } from "../model/lesson-folder";

/** @param manifestLine line of the lesson's entry in course.yaml */
export async function readLessonFolder(
  files: ContentFiles,
  entry: ManifestLesson,
  known: KnownIds,
  manifestLine: number,
): Promise<LessonFolder> {
  const issues: ContentIssue[] = [];
  const documents: Partial<Record<Locale, LessonDocument>> = {};
  const images: Partial<Record<Locale, TextImages>> = {};
  const links: Partial<Record<Locale, TextLinks>> = {};
  const attachments: Partial<Record<Locale, TextAttachments>> = {};
  const namedFiles: string[] = [];
  const imported: string[] = [];
  const bundled: PublicFile[] = [];
  const missing = (file: string) =>
    errorAt("file-missing", manifestFile, manifestLine, `lesson "${entry.id}" needs ${file}`);

  const texts = await readTextFiles(files, `content/${entry.path}`, missing);
  issues.push(...texts.issues);
  for (const { locale, file, source } of texts.written) {
    const garbled = checkUtf8(file, await files.readBytes(file));
    const parsed: ParsedLesson & Partial<ImportedFiles> = garbled
      ? { issues: [garbled] }
      : await readLessonText(files, file, locale, source);
    const found = [...parsed.issues, ...checkPlaceholders(file, source)];
    if (known.isStrict?.(file)) found.push(...checkLessonFile(file, source));
    if (parsed.document) documents[locale] = parsed.document;
    imported.push(...(parsed.inputs ?? []));
    bundled.push(...(parsed.published ?? []));
    if (parsed.text) {
      links[locale] = resolveLinks(parsed.text, known);
      const linked = await readAttachments(files, parsed.text, links[locale]);
      const shown = await readImages(files, file, parsed.text.tree, linked.named);
      attachments[locale] = linked.attachments;
      images[locale] = shown.images;
      namedFiles.push(...shown.named, ...linked.named.values());
      found.push(...shown.issues, ...linked.issues);
      found.push(...checkText(parsed.text, known, locale, linked.named));
    }
    issues.push(...applyStrictRules(found, known.isStrict));
  }

  const quizFile = `content/${entry.path}/quiz.yaml`;
  const quizText = await files.read(quizFile);
  if (quizText === null && known.isStrict?.(quizFile)) issues.push(missing(quizFile));

  const outlines = Object.values(documents).map(({ outline }) =>
    outline.headings.map(({ id }) => id),
  );
  const sections = outlines.length > 0 ? outlines.flat() : undefined;
  const [original] = Object.values(documents);
  const predictions = original && predictionsIn(original.tree).map(({ id }) => id);
  const quiz = quizText === null ? undefined : parseQuiz(quizText, quizFile, sections, predictions);
  issues.push(...omitHouseRules(quiz?.issues ?? [], known.isStrict));
  issues.push(...checkPlaceholders(quizFile, quizText ?? ""));
  issues.push(...(await checkTranslated(files, quizFile, quiz?.value)));

  const compiled =
    quiz?.value &&
    (await compileQuiz(
      files,
      quiz.value,
      { file: quizFile, yaml: quizText ?? "", lineOf: quiz.lineOf },
      known,
    ));
  issues.push(...(compiled?.issues ?? []));
  for (const file of compiled?.namedFiles ?? []) {
    const isPublic = compiled?.publicImages.some((image) => image.file === file);
    if (isPublic || !imported.includes(file)) continue;
    const message = `the lesson imports ${file}, which would publish an exam question's image. To show it anyway, import a copy`;
    issues.push(errorAt("mdx-import", quizFile, 1, message));
  }
  namedFiles.push(...(compiled?.namedFiles ?? []));

  const differences: ContentIssue[] = [];
  const translations = compareTranslations(documents, differences, known);
  issues.push(...applyStrictRules(differences, known.isStrict));
  if (original) {
    for (const locale of texts.untranslated) {
      documents[locale] = original;
      images[locale] = images[original.locale];
      links[locale] = links[original.locale];
      attachments[locale] = attachments[original.locale];
      translations[locale] = translations[original.locale];
    }
  }
  const written = texts.written.map(({ locale }) => locale);

  return {
    isDraft: await isDraftFolder(files, `content/${entry.path}`),
    documents,
    written,
    images,
    links,
    attachments,
    bundled,
    namedFiles: [...namedFiles, ...imported],
    translations,
    quiz: compiled && publicQuiz(compiled.quiz),
    quizImages: compiled?.publicImages ?? [],
    examQuestions: compiled ? examQuestionsOf(compiled.quiz, entry.id, compiled.examImages) : [],
    issues,
  };
}

/** The files that a lesson's page in one language needs. */
export function publicFilesOf(
  { bundled, images, attachments, quizImages }: LessonFolder,
  locale: Locale,
): PublicFile[] {
  return [
    ...Object.values(images[locale] ?? {}),
    ...Object.values(attachments[locale] ?? {}),
    ...quizImages,
    ...bundled,
  ];
}

/** Compares each translation with its source, and appends the differences to `issues`. */
function compareTranslations(
  documents: Partial<Record<Locale, LessonDocument>>,
  issues: ContentIssue[],
  { isStrict }: KnownIds,
): Partial<Record<Locale, TranslationState>> {
  const states: Partial<Record<Locale, TranslationState>> = {};
  const written = Object.values(documents);
  const sourceLocale = written[0]?.frontMatter.source ?? "en";
  for (const document of written) {
    const own = document.frontMatter.source ?? "en";
    if (own !== sourceLocale) {
      issues.push(
        errorAt(
          "field-invalid",
          document.file,
          document.sourceLine,
          `source is "${own}" here, but "${sourceLocale}" in the other language. Use the same value in both`,
        ),
      );
    }
    const source = documents[sourceLocale];
    if (document.locale === sourceLocale || !source) {
      states[document.locale] = { source: sourceLocale, stale: [], missing: [] };
      continue;
    }
    const needsStamps = isStrict?.(document.file) ?? false;
    const { state, issues: found } = compareTranslation(source, document, needsStamps);
    states[document.locale] = state;
    issues.push(...found);
  }
  return states;
}
