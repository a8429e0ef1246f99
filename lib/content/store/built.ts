import { LRUCache } from "lru-cache";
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

/** Resolves to a JSON file's value, or to null if there is no such file. */
type ReadJson = (file: string) => Promise<unknown>;

/** The texts are most of a course, and the page cache has their pages. So only the latest are kept. */
export const keptTexts = 24;

/** Keeps the values, and shares a read between the requests that wait for it. */
function readOnceInto(values: Map<string, object> | LRUCache<string, object>): ReadJson {
  const reading = new Map<string, Promise<unknown>>();
  async function readAndKeep(file: string): Promise<unknown> {
    const value = await readBuilt(file).finally(() => reading.delete(file));
    // A missing file is not remembered, because requests for made-up ids would fill the memory.
    if (value !== null) values.set(file, value as object);
    return value;
  }

  return async (file) => {
    if (values.has(file)) return values.get(file);
    if (!reading.has(file)) reading.set(file, readAndKeep(file));
    return reading.get(file);
  };
}

/** Serves the content that scripts/build-tools/content.ts has compiled. */
export function openBuilt(readJson?: ReadJson): ContentStore {
  const readData = readJson ?? readOnceInto(new Map());
  const readLatest = readJson ?? readOnceInto(new LRUCache({ max: keptTexts }));
  const read = <T>(file: string) => readData(file) as Promise<T | null>;
  const readText = <T>(file: string) => readLatest(file) as Promise<T | null>;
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
      const value = isId(id) ? await readText<Lesson>(builtFile.lesson(id, locale)) : null;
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
      const value = isId(lab) ? await readText<LabTexts>(builtFile.labTexts(lab, locale)) : null;
      return value && { ok: true, value, issues: [] };
    },
  };
}

/** Ids come from URLs. An invalid one must not become part of a path, or a key in the cache. */
function isId(id: string): boolean {
  return /^[a-z0-9-]{1,64}$/.test(id);
}
