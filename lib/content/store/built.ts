import type { MissionListing } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import { builtFile } from "../files/built-files";
import { readBuilt } from "./read-built";
import type { ContentStore } from "./content-store";
import type {
  Course,
  CourseGenerator,
  ExamQuestion,
  GlossaryEntry,
  LabTexts,
  Lesson,
  MissionParts,
} from "../model/types";

/** Resolves to a JSON file's value, which is the same object each time, or to null if there is no such file. */
type ReadJson = (file: string) => Promise<unknown>;

function readEachOnce(): ReadJson {
  const readsByFile = new Map<string, Promise<unknown>>();
  return (file) => {
    const pendingRead = readsByFile.get(file) ?? readBuilt(file);
    readsByFile.set(file, pendingRead);
    // A failed read is not cached, so the next request tries again. Nor is a missing file,
    // because requests for made-up ids would fill the memory.
    pendingRead.then(
      (value) => value ?? readsByFile.delete(file),
      () => readsByFile.delete(file),
    );
    return pendingRead;
  };
}

/** Serves the content that scripts/build-tools/content.ts has compiled. */
export function openBuilt(readJson = readEachOnce()): ContentStore {
  const read = <T>(file: string) => readJson(file) as Promise<T | null>;
  const readRequired = async <T>(file: string): Promise<T> => {
    const value = await read<T>(file);
    if (value === null)
      throw new Error(`${file} is missing: run the build (npm start, or npm run assets)`);
    return value;
  };
  return {
    course: (locale) => readRequired<Course>(builtFile.course(locale)),
    glossary: (locale) => readRequired<GlossaryEntry[]>(builtFile.glossary(locale)),
    searchFolder: async (locale) =>
      (await readRequired<Record<Locale, string>>(builtFile.search))[locale],
    async lesson(id, locale) {
      const value = isId(id) ? await read<Lesson>(builtFile.lesson(id, locale)) : null;
      return value && { ok: true, value, issues: [] };
    },
    missions: () => readRequired<MissionListing[]>(builtFile.missions),
    async missionPart(id, part) {
      const value = isId(id)
        ? await read<MissionParts[typeof part]>(builtFile.missionPart(id, part))
        : null;
      return value && { ok: true, value, issues: [] };
    },
    generators: () => readRequired<CourseGenerator[]>(builtFile.generators),
    generatorScript: async (id) => (isId(id) ? read<string>(builtFile.generatorScript(id)) : null),
    examQuestions: () => readRequired<ExamQuestion[]>(builtFile.examQuestions),
    async labTexts(lab, locale) {
      const value = isId(lab) ? await read<LabTexts>(builtFile.labTexts(lab, locale)) : null;
      return value && { ok: true, value, issues: [] };
    },
  };
}

/** Ids come from URLs. An invalid one must not become part of a path, or a key in the cache. */
function isId(id: string): boolean {
  return /^[a-z0-9-]{1,64}$/.test(id);
}
