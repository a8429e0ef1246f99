import type { Locale } from "@/lib/i18n/locales";
import { builtFile } from "../store/built-files";
import type { ContentFiles } from "../files/files";
import { checkGenerators } from "../generators/check";
import { glossaryFile } from "../read/glossary";
import { checkCode } from "./code-files";
import { byPlace, distinctIssues, errorAt } from "./issue";
import { readLabTexts } from "../read/lab-texts";
import { findTextFiles } from "../read/languages";
import { assembleLesson } from "../read/lesson";
import { publicFilesOf } from "../read/lesson-folder";
import { manifestFile } from "../read/manifest";
import { readProject } from "../read/project";
import { checkScenes } from "../scenes/check-scenes";
import { readOverview, type BuiltContent } from "./overview";
import type { CompiledMdx, LabTexts } from "../types";

/** Renders a text once, as a page would; throws if that fails. */
export type RenderText = (text: CompiledMdx, locale: Locale) => void;

export interface WholeContent extends BuiltContent {
  /** The files that were read, from the project's root. */
  readonly files: readonly string[];
}

/**
 * Reads, checks and compiles all content, for both the build and the content check.
 * @param only ids of lessons or labs, to check only their part of the course
 * @param prebuilt a lab's texts, if another build has already checked that lab and compiled them
 */
export async function checkContent(
  files: ContentFiles,
  render: RenderText = () => {},
  only: readonly string[] = [],
  prebuilt: (lab: string, locale: Locale) => LabTexts | undefined = () => undefined,
): Promise<WholeContent> {
  const project = await readProject(files, only);
  const labs = new Set([...project.known.labs].filter((lab) => project.part(`labs/${lab}/`)));
  const checkedLabs = new Set<string>();
  const overview = await readOverview(files, project, only.length === 0);
  const issues = new Set(overview.issues);
  const read = new Set([manifestFile, glossaryFile, ...(await files.list("content"))]);
  const { search } = overview;
  const built = new Map(overview.built);
  const images = [...overview.images];
  const rendered = (file: string, locale: Locale, ...texts: readonly CompiledMdx[]) => {
    try {
      texts.forEach((text) => render(text, locale));
    } catch (error) {
      issues.add(errorAt("text-unrendered", file, 1, `failed to render: ${String(error)}`));
    }
  };

  for (const locale of project.languages) {
    for (const [id, folder] of project.lessons) {
      const lesson = await assembleLesson(id, folder, locale, project.languages);
      lesson.issues.forEach((issue) => issues.add(issue));
      images.push(...publicFilesOf(folder, locale));
      if (!lesson.ok) continue;
      built.set(builtFile.lesson(id, locale), lesson.value);
      rendered(folder.documents[locale]?.file ?? id, locale, lesson.value);
    }
    for (const lab of labs) {
      for (const kind of ["instructions", "hints"])
        for (const { file } of await findTextFiles(files, `labs/${lab}/${kind}`, locale))
          read.add(file);
      const finished = prebuilt(lab, locale);
      if (finished) {
        built.set(builtFile.labTexts(lab, locale), finished);
        continue;
      }
      checkedLabs.add(lab);
      const texts = await readLabTexts(files, lab, locale, project.known);
      texts?.issues.forEach((issue) => issues.add(issue));
      if (!texts?.ok) continue;
      images.push(...texts.images);
      built.set(builtFile.labTexts(lab, locale), texts.value);
      const { instructions, hints } = texts.value;
      rendered(texts.files.instructions, locale, ...(instructions ? [instructions] : []));
      rendered(texts.files.hints, locale, ...hints);
    }
  }
  for (const issue of await checkCode(files, checkedLabs)) issues.add(issue);
  for (const issue of await checkScenes(files, checkedLabs)) issues.add(issue);
  for (const issue of await checkGenerators(overview.generators, project.languages))
    issues.add(issue);
  const sorted = distinctIssues(issues).sort(byPlace);
  return { issues: sorted, files: [...read].filter(project.part), built, search, images };
}
