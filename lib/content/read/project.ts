import { languageTag, locales, type Languages, type Locale } from "@/lib/i18n/locales";
import { builtInLabs } from "../schema/built-in";
import { checkAnchors, checkExplanations } from "../check/anchors";
import { checkEntry, checkLessonSpelling, checkUnlistedLabs } from "../check/entries";
import { checkMissionSources } from "../check/mission-sources";
import { checkSharedComponents } from "../check/shared-components";
import { checkPlaceholders } from "../check/placeholders";
import { checkTranslated } from "../check/untranslated";
import { combinedFile } from "../course/combined";
import { courseFor, type LessonCard } from "../course/course";
import { readCourseImages, type CourseImages } from "./course-images";
import { isOfLeftOutLesson, readCourseList } from "../course/course-list";
import { dailyReviewQuestionsOf } from "./daily-review";
import { readFigureNames } from "./figures";
import type { ContentFiles } from "../files/files";
import { reuse, reuseSaved } from "../files/reuse";
import { generatorFiles } from "../course/generator-files";
import { parseGlossary, type ParsedGlossary } from "./glossary";
import { glossaryFile, type Glossary } from "../schema/glossary";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { digestKnownIds, type KnownIds } from "../model/known-ids";
import { findStrictFiles, applyStrictRules } from "../check/strictness";
import { isTextFile, textFileNames, localeOfText } from "../files/text-file";
import { importedFolder } from "./imported";
import { listLabs, readLabWithExercise } from "../course/labs";
import { readLanguages } from "../course/languages";
import { imageFile } from "../mdx/image";
import { readLessonFolder } from "./lesson-folder";
import type { LessonFolder } from "../model/lesson-folder";
import { manifestFile } from "../course/manifest";
import { findMissions, listMissions, readMissions, type MissionFolder } from "./missions";
import { predictionsFile } from "../document/predictions";
import { partOf, type Part } from "../check/filter-issues";
import type { Course, CourseManifest, ManifestLesson } from "../model/types";

/** All content, read and checked, not compiled. */
export interface Project {
  readonly manifest: CourseManifest;
  readonly languages: Languages;
  readonly images: CourseImages;
  readonly lessons: ReadonlyMap<string, LessonFolder>;
  readonly missions: readonly MissionFolder[];
  readonly glossary: Glossary;
  readonly known: KnownIds;
  readonly issues: readonly ContentIssue[];
  /** The part of the course that `lessons` and `issues` cover. */
  readonly part: Part;
  /** Like `reuseSaved`, for a result that also depends on one of the `lessons`. */
  readonly reuseWithLesson: <T extends { readonly issues: readonly ContentIssue[] }>(
    lesson: string,
    name: string,
    compute: (files: ContentFiles) => Promise<T>,
    given: string,
  ) => Promise<T>;
}

/**
 * Reads the whole course. Never throws for bad content: unusable parts are left out and reported in `issues`.
 * @param only ids of lessons or labs, to read only their part of it
 */
export async function readProject(
  files: ContentFiles,
  only: readonly string[] = [],
): Promise<Project> {
  const parsed = await reuse(files, "course list", readCourseList);
  const { lineOf, inherited, drafts } = parsed;
  const labs = await listLabs(files);
  const manifest = parsed.value ?? { modules: [], tracks: [] };
  const { images, issues: imageIssues } = await readCourseImages(files, manifest);
  const issues = [...parsed.issues, ...imageIssues];

  const glossary = await readGlossary(files);
  issues.push(
    ...(glossary?.issues ?? []),
    ...checkPlaceholders(manifestFile, parsed.source),
    ...(await checkTranslated(files, manifestFile, parsed.value, parsed.source)),
    ...(await checkTranslated(files, glossaryFile, glossary?.value)),
    ...(await reuseSaved(files, "shared components", readSharedIssues)).issues,
  );

  const languages = await readLanguages(files);
  const entries = manifest.modules.flatMap((module) => module.lessons);
  const places = await findMissions(files, manifest);
  const listedLabs = entries.flatMap((entry) => entry.labs);

  const known: KnownIds = {
    lessons: new Set(entries.map(({ id }) => id)),
    labs: new Set([...labs].filter((lab) => listedLabs.includes(lab) || !builtInLabs.has(lab))),
    missions: new Set(places.map(({ id }) => id)),
    terms: glossary?.ids ?? new Set(),
    figures: await readFigureNames(files),
    inherited,
    drafts,
    lessonFolders: new Map(entries.map(({ id, path }) => [`content/${path}`, id])),
    isStrict: await findStrictFiles(files, inherited.size > 0),
  };

  const contentFiles = await files.list("content");
  const part = partOf(entries, only);
  const knownDigest = digestKnownIds(known);
  const cacheKeyOf = (entry: ManifestLesson) =>
    JSON.stringify([entry, knownDigest, lineOf(entry.id)]);
  const readLesson = (entry: ManifestLesson, sourceFiles = files) =>
    reuseSaved(
      sourceFiles,
      `lesson ${entry.id}`,
      (files) => readLessonFolder(files, entry, known, lineOf(entry.id)),
      cacheKeyOf(entry),
    );

  const reuseWithLesson: Project["reuseWithLesson"] = (lesson, name, compute, given) => {
    const entry = entries.findLast(({ id }) => id === lesson)!;
    async function computeWithLesson(files: ContentFiles) {
      // The lesson has been read already. Asking for it here adds its files to this result's inputs.
      if (files.reuse) await readLesson(entry, files);
      return compute(files);
    }
    return reuseSaved(files, name, computeWithLesson, cacheKeyOf(entry) + given);
  };

  const lessons = new Map<string, LessonFolder>();
  for (const entry of entries) {
    issues.push(...checkEntry(entry, known, lineOf(entry.id)));
    if (entry.planned || !part(`content/${entry.path}/`)) continue;
    const read = await readLesson(entry);
    const typo = checkLessonSpelling(entry, contentFiles, lineOf(entry.id));
    const folder = typo ? { ...read, issues: [typo] } : withOwnIssues(read, inherited);
    lessons.set(entry.id, folder);
    issues.push(...folder.issues);
  }

  const missions = await readMissions(files, places, known, ({ file }) => part(file));
  issues.push(...missions.flatMap((folder) => folder.issues));
  issues.push(...checkMissionSources(manifest, listMissions(missions), parsed.source));

  // A link to a heading may lead out of the part.
  const texts = [...lessons.values()].flatMap(({ documents }) => Object.values(documents));
  const targets = new Map(lessons);
  for (const entry of entries) {
    if (
      !entry.planned &&
      !lessons.has(entry.id) &&
      texts.some(({ body }) => body.includes(`lesson:${entry.id}#`))
    )
      targets.set(entry.id, await readLesson(entry));
  }
  // If a replaced lesson drops a heading, built-in links to it lead to the top of the lesson.
  issues.push(
    ...applyStrictRules(checkAnchors(targets), known.isStrict).filter(
      ({ file }) => !inherited.has(file),
    ),
  );

  if (parsed.value && glossary && only.length === 0)
    issues.push(...checkExplanations(glossary.value, glossary.lines, lessons, drafts?.lessons));
  if (parsed.value) {
    const named = [combinedFile, ...Object.values(images).map(({ file }) => file)];
    const unusedFileIssues = await checkUnusedFiles(files, entries, lessons, missions, languages);
    issues.push(
      ...(await checkUnlistedLabs(files, entries, known)),
      ...applyStrictRules(unusedFileIssues, known.isStrict).filter(
        ({ file }) => !named.includes(file) && !isOfLeftOutLesson(file, known.lessons),
      ),
    );
  }

  return {
    manifest,
    languages,
    images,
    lessons,
    missions,
    glossary: {
      terms: glossary?.value.terms.filter(({ id }) => !drafts?.terms.includes(id)) ?? [],
    },
    known,
    issues: issues.filter(({ file }) => part(file)),
    part,
    reuseWithLesson,
  };
}

/** Like {@link readProject} for the whole course, and shares the result between its callers. */
export function readWholeProject(files: ContentFiles): Promise<Project> {
  return reuse(files, "project", readProject);
}

/** The course map in one language, with data from the built lab manifests. */
export async function buildCourse(
  files: ContentFiles,
  project: Project,
  locale: Locale,
): Promise<Course> {
  const ids = project.manifest.modules.flatMap((module) =>
    module.lessons.flatMap((lesson) => lesson.labs),
  );
  const labs = new Map(
    await Promise.all(
      [...new Set(ids)].map(async (id) => [id, await readLabWithExercise(files, id)] as const),
    ),
  );
  const cardOf = (id: string): LessonCard | null => {
    const folder = project.lessons.get(id);
    const document = folder?.documents[locale];
    if (!document) return null;
    const { frontMatter, minutes } = document;
    const dailyReviewQuestions = dailyReviewQuestionsOf(document, folder.quiz);
    const card = {
      title: frontMatter.title,
      summary: frontMatter.summary ?? "",
      minutes,
      questions: folder.quiz?.questions.filter(({ repeats }) => !repeats).length,
      dailyReviewQuestions,
    };
    return document.locale === locale ? card : { ...card, lang: languageTag[document.locale] };
  };
  const course = courseFor(
    locale,
    project.manifest,
    cardOf,
    (id) => labs.get(id) ?? null,
    listMissions(project.missions),
    (id) => project.lessons.get(id)?.isDraft === true,
  );
  return { ...course, ...project.images };
}

async function readGlossary(files: ContentFiles): Promise<ParsedGlossary | null> {
  const text = await files.read(glossaryFile);
  if (text === null) return null;
  return reuseSaved(files, "glossary", async () => parseGlossary(text), text);
}

async function readSharedIssues(files: ContentFiles): Promise<{ issues: ContentIssue[] }> {
  return { issues: await checkSharedComponents(files) };
}

/** The author of a remix is not warned about built-in files, and may replace a lesson in one language only. */
function withOwnIssues(folder: LessonFolder, inherited: ReadonlySet<string>): LessonFolder {
  const inheritsText = Object.values(folder.documents).some(({ file }) => inherited.has(file));
  const isOwn = ({ code, level, file }: ContentIssue) =>
    code.startsWith("translation-") && isTextFile(file)
      ? !inheritsText
      : level === "error" || !inherited.has(file);
  return { ...folder, issues: folder.issues.filter(isOwn) };
}

/** Files that macOS, Windows and editors create in folders: hidden ones, backups and metadata. */
const systemFile = /\/(?:\.[^/]+|[^/]+~|#[^/]+#|Thumbs\.db|desktop\.ini)$/i;

/** A lab's text may import these, and a bundle never reads a file that has only types. */
const importableFile = /\/_[^/]+\.mdx$|\.(?:[jt]sx|css)$|[/.](?:d|types)\.ts$/;

/** Reports texts and images that nothing uses. They are leftovers, or point to a mistake in course.yaml. */
async function checkUnusedFiles(
  files: ContentFiles,
  entries: readonly ManifestLesson[],
  lessons: ReadonlyMap<string, LessonFolder>,
  missions: readonly MissionFolder[],
  languages: Languages,
): Promise<ContentIssue[]> {
  const expected = new Set([
    ...missions.flatMap((folder) => folder.files),
    manifestFile,
    glossaryFile,
  ]);
  for (const entry of entries) {
    if (entry.planned) continue;
    for (const locale of locales)
      for (const file of textFileNames(`content/${entry.path}`, locale)) expected.add(file);
    expected.add(`content/${entry.path}/quiz.yaml`);
    expected.add(`content/${entry.path}/${predictionsFile}`);
  }

  for (const { namedFiles } of lessons.values()) for (const file of namedFiles) expected.add(file);
  const contentFiles = await files.list("content");
  for (const entry of entries)
    for (const file of generatorFiles(entry, contentFiles)) expected.add(file);

  // A text in a language that the course leaves out may have images and attachments of its own.
  const withUnreadText = locales
    .filter((locale) => !languages.includes(locale))
    .flatMap((locale) => contentFiles.filter((file) => localeOfText(file) === locale))
    .map((file) => file.replace(/[^/]+$/, ""));
  const mayBeShown = (file: string) =>
    !isTextFile(file) &&
    !/\/quiz\.|\/missions\//.test(file) &&
    withUnreadText.some((folder) => file.startsWith(folder));
  const isSharedCode = (file: string) =>
    /\.(?:m?[jt]s|json)$/.test(file) &&
    !entries.some((entry) => file.startsWith(`content/${entry.path}/`));

  return contentFiles
    .filter((file) => !expected.has(file) && !systemFile.test(file) && !mayBeShown(file))
    .filter((file) => !importableFile.test(file) && !file.startsWith(`${importedFolder}/`))
    .filter((file) => !isSharedCode(file))
    .map((file) =>
      // An attachment that nobody sees is harmless. A text or quiz that nobody sees is a mistake.
      (/\.(?:mdx|ya?ml)$|\/missions\//.test(file) || localeOfText(file) ? errorAt : warningAt)(
        "file-unexpected",
        file,
        1,
        imageFile.test(file)
          ? "this image is not used. Add ![alt text](file-name) to a text, or delete the file"
          : file.includes("/missions/")
            ? "unexpected file. A mission's folder may contain only mission.yaml, en.md and zh.md (or .mdx), and a try-it's only mission.yaml"
            : isTextFile(file) && !localeOfText(file)
              ? "this file is not shown. A lesson's text is <module>/<lesson>/en.md or zh.md, and course.yaml lists the lesson"
              : "this file does not belong to any lesson in course.yaml. List its lesson there, link to it from a lesson in its folder, or delete the file",
      ),
    );
}

export const listExamQuestions = ({ lessons }: Project): LessonFolder["examQuestions"] =>
  [...lessons.values()].flatMap(({ examQuestions }) => examQuestions);
