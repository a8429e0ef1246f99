import type { Locale } from "@/lib/i18n/locales";
import { builtFile } from "../files/built-files";
import type { ContentFiles } from "../files/files";
import { reuseSaved } from "../files/reuse";
import { checkGenerators } from "../generators/check";
import { glossaryFile } from "../schema/glossary";
import { checkCode } from "../check/code-files";
import { byPlace, distinctIssues, errorAt, type ContentIssue } from "../issues/issue";
import { digestKnownIds, type KnownIds } from "../model/known-ids";
import type { PublicFile } from "../model/assets";
import { readLabTexts } from "../read/lab-texts";
import { findTextFiles } from "../course/languages";
import { assembleLesson } from "../read/lesson";
import { publicFilesOf } from "../read/lesson-folder";
import { manifestFile } from "../course/manifest";
import { readProject, readWholeProject, type Project } from "../read/project";
import { checkScenes } from "../check/scenes";
import { readOverview, type BuiltContent } from "./overview";
import type { CompiledMdx, LabTexts, Lesson } from "../model/types";

/** Renders a text once, as a page would; throws if that fails. */
export interface RenderText {
  (text: CompiledMdx, locale: Locale): void;
  /** A digest of the components. A saved result holds only for the same ones. */
  readonly version?: string;
}

export interface WholeContent extends BuiltContent {
  /** The files that were read, from the project's root. */
  readonly files: readonly string[];
}

/** A lesson, or a lab's texts, in one language: compiled, and rendered once. */
interface Page<T> {
  /** Is absent if the text cannot be compiled. */
  readonly value?: T;
  readonly images: readonly PublicFile[];
  readonly issues: readonly ContentIssue[];
}

interface Options {
  /** Returns a lab's texts, if another build has already checked that lab and compiled them. */
  readonly prebuilt?: (lab: string, locale: Locale) => LabTexts | undefined;
  /** Only a build needs the texts to index. Collecting them finds no issue. */
  readonly skipsSearch?: boolean;
}

/**
 * Reads, checks and compiles all content, for both the build and the content check.
 * @param only ids of lessons or labs, to check only their part of the course
 */
export async function checkContent(
  files: ContentFiles,
  render: RenderText = () => {},
  only: readonly string[] = [],
  { prebuilt, skipsSearch = false }: Options = {},
): Promise<WholeContent> {
  const isWhole = only.length === 0;
  const project = await (isWhole ? readWholeProject(files) : readProject(files, only));
  const labs = new Set([...project.known.labs].filter((lab) => project.part(`labs/${lab}/`)));
  const checkedLabs = new Set<string>();
  const overview = await readOverview(files, project, isWhole, isWhole && !skipsSearch);
  const issues = new Set(overview.issues);
  const readFiles = new Set([manifestFile, glossaryFile, ...(await files.list("content"))]);
  const { search } = overview;
  const built = new Map(overview.built);
  const images = [...overview.images];
  const labCacheKey = JSON.stringify([digestKnownIds(project.known), render.version]);

  function addPage(file: string, page: Page<unknown>): void {
    page.issues.forEach((issue) => issues.add(issue));
    images.push(...page.images);
    if (page.value) built.set(file, page.value);
  }

  for (const locale of project.languages) {
    for (const id of project.lessons.keys()) {
      const page = await project.reuseWithLesson(
        id,
        `page ${id} ${locale}`,
        (files) => buildLessonPage(files, project, id, locale, render),
        render.version ?? "",
      );
      addPage(builtFile.lesson(id, locale), page);
    }
    for (const lab of labs) {
      for (const kind of ["instructions", "hints"]) {
        for (const { file } of await findTextFiles(files, `labs/${lab}/${kind}`, locale))
          readFiles.add(file);
      }
      const prebuiltTexts = prebuilt?.(lab, locale);
      if (prebuiltTexts) {
        built.set(builtFile.labTexts(lab, locale), prebuiltTexts);
        continue;
      }
      checkedLabs.add(lab);
      const page = await reuseSaved(
        files,
        `lab-page ${lab} ${locale}`,
        (files) => buildLabPage(files, project.known, lab, locale, render),
        labCacheKey,
      );
      addPage(builtFile.labTexts(lab, locale), page);
    }
  }

  for (const issue of await checkCode(files, checkedLabs)) issues.add(issue);
  for (const issue of await checkScenes(files, checkedLabs)) issues.add(issue);

  for (const generator of overview.generators) {
    const checked = await reuseSaved(
      files,
      `questions ${generator.file}`,
      async () => ({ issues: await checkGenerators([generator], project.languages) }),
      JSON.stringify([generator.script, project.languages]),
    );
    checked.issues.forEach((issue) => issues.add(issue));
  }

  const sorted = distinctIssues(issues).sort(byPlace);
  return { issues: sorted, files: [...readFiles].filter(project.part), built, search, images };
}

async function buildLessonPage(
  files: ContentFiles,
  { lessons, languages }: Project,
  id: string,
  locale: Locale,
  render: RenderText,
): Promise<Page<Lesson>> {
  const folder = lessons.get(id)!;
  const images = publicFilesOf(folder, locale);
  const lesson = await assembleLesson(id, folder, locale, languages, files);
  if (!lesson.ok) return { images, issues: lesson.issues };
  const file = folder.documents[locale]?.file ?? id;
  const issues = [...lesson.issues, ...tryToRender(render, file, locale, [lesson.value])];
  return { value: lesson.value, images, issues };
}

async function buildLabPage(
  files: ContentFiles,
  known: KnownIds,
  lab: string,
  locale: Locale,
  render: RenderText,
): Promise<Page<LabTexts>> {
  const texts = await readLabTexts(files, lab, locale, known);
  if (!texts?.ok) return { images: [], issues: texts?.issues ?? [] };
  const { instructions, hints } = texts.value;
  const issues = [
    ...texts.issues,
    ...tryToRender(render, texts.files.instructions, locale, instructions ? [instructions] : []),
    ...tryToRender(render, texts.files.hints, locale, hints),
  ];
  return { value: texts.value, images: texts.images, issues };
}

function tryToRender(
  render: RenderText,
  file: string,
  locale: Locale,
  texts: readonly CompiledMdx[],
): ContentIssue[] {
  try {
    texts.forEach((text) => render(text, locale));
    return [];
  } catch (error) {
    return [errorAt("text-unrendered", file, 1, `failed to render: ${String(error)}`)];
  }
}
