import type { Locale } from "@/lib/i18n/locales";

export const builtFolder = "build/content";
/** The result of the build's check of the content. The step "lessons" writes it last. */
export const contentCheckFile = "build/content-check.json";

/** Where the build leaves content, from the project's root; one JSON file each, of the type in model/types.ts. */
export const builtFile = {
  languages: `${builtFolder}/languages.json`,
  course: (locale: Locale) => `${builtFolder}/course.${locale}.json`,
  glossary: (locale: Locale) => `${builtFolder}/glossary.${locale}.json`,
  /** The URL path of each language's search index. */
  search: `${builtFolder}/search.json`,
  lesson: (id: string, locale: Locale) => `${builtFolder}/lessons/${id}.${locale}.json`,
  labTexts: (lab: string, locale: Locale) => `${builtFolder}/labs/${lab}.${locale}.json`,
  /** While the build is unfinished: each text's file that it may not have written yet, with the id of its lesson or lab. */
  uncompiled: `${builtFolder}/uncompiled.json`,
  generators: `${builtFolder}/generators.json`,
  generatorScript: (id: string) => `${builtFolder}/generators/${id}.json`,
  examQuestions: `${builtFolder}/exam-questions.json`,
  missions: `${builtFolder}/missions.json`,
  missionPart: (id: string, part: string) => `${builtFolder}/missions/${id}.${part}.json`,
};
