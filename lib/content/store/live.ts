import type { Locale } from "@/lib/i18n/locales";
import { searchFiles } from "@/lib/search/index-file";
import type { ContentFiles } from "../files/files";
import { reuse } from "../files/reuse";
import { reusingFiles } from "../files/reusing-files";
import type { SavedResults } from "../files/saved-results";
import { watchedContent, type WatchedContent } from "../files/watch";
import { buildSearchSource } from "../search/documents";
import { buildGlossary } from "../search/explanations";
import { readGenerators, type Generators } from "../generators/read";
import { readLabTexts } from "../read/lab-texts";
import { assembleLesson } from "../read/lesson";
import { publicFilesOf } from "../read/lesson-folder";
import { listMissions } from "../read/missions";
import { buildCourse, listExamQuestions, readWholeProject, type Project } from "../read/project";
import type { ContentIssue } from "../issues/issue";
import { checkLabSyntax, checkPredictionsFile } from "../check/unbuilt-files";
import { checkTracks } from "../check/tracks";
import { findFurtherIssues } from "../assemble/further-issues";
import { proofread } from "../assemble/proofread";
import { publishImages } from "../mdx/publish-images";
import type { ContentStore } from "./content-store";

const isError = ({ level }: ContentIssue): boolean => level === "error";

/** The content on disk as of the last `refresh`. After an edit, only the affected work is redone. */
export function openWatched(
  watched: WatchedContent = watchedContent(),
  saved?: SavedResults,
): ContentStore {
  return {
    ...openLive(reusingFiles(watched.files, saved)),
    refresh() {
      watched.refresh();
      return watched.revision;
    },
  };
}

/** Content that is checked and compiled when it is asked for. For development; see built.ts. */
export function openLive(files: ContentFiles): ContentStore {
  const project = () => readWholeProject(files);
  /** A result that follows from the project, and from the other files that `compute` reads. */
  const derived = <T>(
    name: string,
    compute: (files: ContentFiles, project: Project) => T | Promise<T>,
  ) => reuse(files, name, async (files) => compute(files, await readWholeProject(files)));
  async function generators(): Promise<Generators["found"]> {
    return (await derived("generators", readGenerators)).found;
  }

  const course = (locale: Locale) =>
    derived(`course ${locale}`, (files, current) => buildCourse(files, current, locale));

  return {
    async course(locale) {
      await publishImages(files, Object.values((await project()).images));
      return course(locale);
    },
    async errors() {
      const { issues, manifest, languages } = await project();
      const ofGenerators = (await derived("generators", readGenerators)).issues;
      const errors = [...issues, ...ofGenerators].filter(isError);
      // A lesson or mission with an error is missing from the course, so the tracks would only repeat that.
      if (errors.length > 0) return errors;

      return checkTracks(manifest, await course(languages[0])).filter(isError);
    },
    async lesson(id, locale) {
      const current = await project();
      const folder = current.lessons.get(id);
      if (!folder) return null;
      await publishImages(files, publicFilesOf(folder, locale));
      const loaded = await assembleLesson(id, folder, locale, current.languages);
      const ofPredictions = await checkPredictionsFile(files, folder);
      const issues = [...loaded.issues, ...findFurtherIssues(current, id), ...ofPredictions];
      // The other language's errors stay, because they stop the build.
      const otherTexts = Object.values(folder.documents)
        .map(({ file }) => file)
        .filter((file) => file !== folder.documents[locale]?.file);
      const isShown = ({ level, file }: ContentIssue) =>
        level === "error" || !otherTexts.includes(file);
      return { ...loaded, issues: issues.filter(isShown) };
    },
    proof: async (lesson) => proofread(files, await project(), lesson),
    missions: () => derived("missions", (_files, { missions }) => listMissions(missions)),
    async missionPart(id, part) {
      const folder = (await project()).missions.find(({ place }) => place.id === id);
      if (!folder) return null;
      await publishImages(files, folder.bundled ?? []);
      const { issues } = folder;
      return folder.ok ? { ok: true, value: folder.value[part], issues } : { ok: false, issues };
    },
    generators: async () => (await generators()).map(({ entry }) => entry),
    generatorScript: async (id) =>
      (await generators()).find(({ entry }) => entry.id === id)?.script ?? null,
    examQuestions: async () => listExamQuestions(await project()),
    glossary: (locale) =>
      derived(`glossary ${locale}`, (_files, current) => buildGlossary(current, locale)),
    searchFolder: (locale) => Promise.resolve(`/api/dev/search/${locale}/`),
    async searchFile(locale, name) {
      const index = await derived(`search ${locale}`, async (files, current) => {
        const course = await buildCourse(files, current, locale);
        return searchFiles(await buildSearchSource(files, current, course, locale));
      });
      return new Map(Object.entries(index)).get(name);
    },
    async labTexts(lab, locale) {
      const texts = await readLabTexts(files, lab, locale, (await project()).known);
      if (!texts) return null;

      await publishImages(files, texts.images);
      return { ...texts, issues: [...texts.issues, ...(await checkLabSyntax(files, lab))] };
    },
  };
}
