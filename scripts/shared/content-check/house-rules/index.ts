/**
 * The rules of the built-in course that fail a check, but never a build: an instructor's edit can
 * break one, and the site must still start. They don't apply to what an instructor has added.
 */
import path from "node:path";
import type { Part } from "@/lib/content/check/filter-issues";
import { checkTranslated } from "@/lib/content/check/untranslated";
import { manifestFile } from "@/lib/content/course/manifest";
import type { ContentFiles } from "@/lib/content/files/files";
import { errorAt, type ContentIssue } from "@/lib/content/issues/issue";
import type { Project } from "@/lib/content/read/project";
import {
  builtInLessons,
  builtInModules,
  builtInTerms,
  builtInTracks,
} from "@/lib/content/schema/built-in";
import { glossaryFile } from "@/lib/content/schema/glossary";
import { buildGlossary } from "@/lib/content/search/explanations";
import { findLessonProblems, type Problem } from "./lesson";
import { findLineProblems } from "./lines";
import { checkReleasedNames } from "./released-names";

/** This lesson shows the whole system, and links to every other one. */
const overviewLesson = "kubectl-apply";

/**
 * @param project the whole course
 * @param issues those of the other checks
 * @param isWanted the rules for single files skip the other files
 * @returns these issues and the new ones. A missing translation has become an error.
 */
export async function applyHouseRules(
  files: ContentFiles,
  project: Project,
  issues: readonly ContentIssue[],
  isWanted: Part,
): Promise<ContentIssue[]> {
  const isBuiltIn = (file: string): boolean => project.known.isStrict?.(file) ?? false;
  const documents = [...project.lessons.values()]
    .flatMap((lesson) => [...new Set(Object.values(lesson.documents))])
    .filter(({ file }) => isBuiltIn(file));
  if (documents.length === 0) return [...issues];

  const lacksTranslation = ({ code, file }: ContentIssue): boolean =>
    (code === "translation-missing" || code === "translation-unstamped") && isBuiltIn(file);

  return [
    ...issues.map((issue) => (lacksTranslation(issue) ? toError(issue) : issue)),
    ...documents
      .filter(({ file }) => isWanted(file))
      .flatMap((document) => locate(document.file, findLessonProblems(document))),
    ...(await checkLines(files, isBuiltIn, isWanted)),
    ...(await checkReleasedNames(files, project)),
    ...(await checkSharedTranslations(files, project)).map(toError),
    ...checkOverview(project),
    ...checkTerms(project),
  ];
}

const toError = (issue: ContentIssue): ContentIssue => ({ ...issue, level: "error" });

function locate(file: string, problems: readonly Problem[]): ContentIssue[] {
  return problems.map(({ line, message }) => errorAt("house-rule", file, line, message));
}

async function checkLines(
  files: ContentFiles,
  isBuiltIn: (file: string) => boolean,
  isWanted: Part,
): Promise<ContentIssue[]> {
  const guides = (await files.list("docs")).map((file) => path.posix.basename(file));
  const ofCourse = [...(await files.list("content")), ...(await files.list("labs"))];
  const shared = await Promise.all(
    ["cluster/ui", "labs/api", "labs/world"].map((folder) => files.list(folder)),
  );
  const checked = [
    manifestFile,
    glossaryFile,
    ...ofCourse.filter(isBuiltIn),
    ...shared.flat(),
  ].filter(isWanted);
  const issues: ContentIssue[] = [];

  for (const file of checked.filter((name) => /(?<!\.test)\.(mdx?|yaml|tsx?|mjs)$/.test(name))) {
    const source = (await files.read(file)) ?? "";
    issues.push(...locate(file, findLineProblems(file, source, guides)));
  }

  return issues;
}

/** Checks the built-in entries of the two files that instructors add their own to. */
async function checkSharedTranslations(
  files: ContentFiles,
  { manifest, glossary }: Project,
): Promise<ContentIssue[]> {
  const modules = manifest.modules.filter(({ id }) => Object.hasOwn(builtInModules, id));
  const entries = [
    modules.map(({ lessons: _lessons, ...fields }) => fields),
    modules.flatMap(({ lessons }) => lessons).filter(({ id }) => builtInLessons.has(id)),
    manifest.tracks.filter(({ id }) => builtInTracks.includes(id)),
  ];
  const terms = glossary.terms.filter(({ id }) => builtInTerms.includes(id));

  return [
    ...(await checkTranslated(files, manifestFile, entries)),
    ...(await checkTranslated(files, glossaryFile, terms)),
  ];
}

function checkOverview({ lessons }: Project): ContentIssue[] {
  const others = [...lessons.keys()].filter(
    (id) => builtInLessons.has(id) && id !== overviewLesson,
  );

  return Object.values(lessons.get(overviewLesson)?.documents ?? {}).flatMap(({ file, body }) => {
    const linked = new Set(body.match(/(?<=\(lesson:)[a-z0-9-]+/g));
    const missing = others.filter((id) => !linked.has(id)).map((id) => `lesson:${id}`);
    const message = `this lesson links to every built-in one. Add a link to ${missing.join(", ")}`;

    return missing.length > 0 ? [errorAt("house-rule", file, 1, message)] : [];
  });
}

function checkTerms(project: Project): ContentIssue[] {
  return project.languages.flatMap((locale) => {
    // A term's lesson may have been left out, or be unreadable.
    if ([...builtInLessons.keys()].some((id) => !project.lessons.get(id)?.documents[locale]))
      return [];

    return buildGlossary(project, locale)
      .filter(({ id, explainedIn }) => builtInTerms.includes(id) && !explainedIn)
      .map(
        ({ id }) =>
          `no ${locale}.mdx has <Term id="${id}">. Add one, or give the term \`explainedIn\``,
      )
      .map((message) => errorAt("house-rule", glossaryFile, 1, message));
  });
}
