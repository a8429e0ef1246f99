import type { Locale } from "@/lib/i18n/locales";
import type { SearchSource } from "@/lib/search/index-file";
import type { ContentFiles } from "../files/files";
import { readGenerators, type FoundGenerator } from "../generators/read";
import type { PublicFile } from "../model/assets";
import { listMissions } from "../read/missions";
import { buildCourse, listExamQuestions, type Project } from "../read/project";
import { buildGlossary } from "../search/explanations";
import { builtFile } from "../files/built-files";
import type { ContentIssue } from "../issues/issue";
import { checkTracks } from "../check/tracks";

export interface BuiltContent {
  readonly issues: readonly ContentIssue[];
  /** The data that pages read in production: path (see files/built-files.ts) → value. Complete only when there are no errors. */
  readonly built: ReadonlyMap<string, unknown>;
  /** The texts to index in each language. Empty if only a part was checked, or the search was skipped. */
  readonly search: ReadonlyMap<Locale, SearchSource>;
  /** The texts' images, attachments and bundles, and the course's logo and preview. */
  readonly images: readonly PublicFile[];
}

/**
 * The content that needs no MDX compiler: the course map, the glossary, the missions, the generators and the texts to index.
 * @param isWhole whether `project` is the whole course
 * @param hasSearch whether to collect the texts to index
 */
export async function readOverview(
  files: ContentFiles,
  project: Project,
  isWhole: boolean,
  hasSearch = isWhole,
): Promise<BuiltContent & { readonly generators: readonly FoundGenerator[] }> {
  const issues = [...project.issues];
  const built = new Map<string, unknown>([[builtFile.languages, project.languages]]);
  const search = new Map<Locale, SearchSource>();
  for (const locale of project.languages) {
    const course = await buildCourse(files, project, locale);
    built.set(builtFile.course(locale), course);
    const glossary = buildGlossary(project, locale);
    built.set(builtFile.glossary(locale), glossary);
    if (isWhole && locale === project.languages[0])
      issues.push(...checkTracks(project.manifest, course));
    if (!hasSearch) continue;
    // Its dictionaries take long to load.
    const { buildSearchSource } = await import("../search/documents");
    search.set(locale, await buildSearchSource(files, project, course, locale, glossary));
  }
  built.set(builtFile.missions, listMissions(project.missions));
  for (const folder of project.missions) {
    for (const [part, value] of Object.entries(folder.ok ? folder.value : {}))
      built.set(builtFile.missionPart(folder.place.id, part), value);
  }
  built.set(builtFile.examQuestions, listExamQuestions(project));
  const { found: generators, issues: generatorIssues } = await readGenerators(files, project);
  issues.push(...generatorIssues);
  built.set(
    builtFile.generators,
    generators.map(({ entry }) => entry),
  );
  for (const { entry, script } of generators)
    built.set(builtFile.generatorScript(entry.id), script);
  const missionFiles = project.missions.flatMap(({ bundled = [] }) => bundled);
  const images = [...Object.values(project.images), ...missionFiles];
  return { issues, built, search, generators, images };
}
