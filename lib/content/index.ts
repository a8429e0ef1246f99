/** Pages get the course's content here. If the course lacks a language, these functions use its first one. */
import { cache } from "react";
import { processState } from "@/lib/config/process-state";
import type { MissionListing } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import type { Proof } from "./assemble/proofread";
import type { ContentIssue } from "./issues/issue";
import { courseLocale } from "./languages";
import { removeWithheldSteps } from "./course/tracks";
import { chooseReferencePolicy } from "./reference-policy";
import type { ContentStore } from "./store/content-store";
import type {
  Course,
  CourseGenerator,
  ExamQuestion,
  GlossaryEntry,
  LabTexts,
  Lesson,
  Loaded,
  MissionParts,
} from "./model/types";

export {
  courseHas,
  labIdsOf,
  labsOf,
  lessonsById,
  missionsOf,
  readyLessons,
} from "./course/course";
export { defaultPath, lessonOfMission, stepKeysOf, suggestedLessons } from "./course/default-path";
export { hasClusterPage } from "./course/endings";
export { courseLocale, getLanguages } from "./languages";
export {
  type MdxComponentMap,
  type MdxSection,
  renderMdx,
  renderMdxSections,
} from "./compile/render";
export { chineseAdvice } from "./issues/advice-zh";
export { byPlace, distinctIssues, formatIssue, type ContentIssue } from "./issues/issue";
export type * from "./model/types";

let openedStore = processState.preview?.store;

/**
 * Opens the built content in production, and the source files in development. The branch is decided while
 * bundling, so that the production server carries no compiler.
 */
function open(): Promise<ContentStore> {
  if (processState.exportedStore) return processState.exportedStore;

  return (openedStore ??=
    process.env.NODE_ENV === "production"
      ? import("./store/built").then((built) => built.openBuilt())
      : import("./store/development").then((development) => development.openForNextDev()));
}

/** A page asks for content many times, and looks for edits only the first time. */
const getRefreshedStore = cache(async () => {
  const content = await open();
  return { content, revision: content.refresh?.() ?? 0 };
});

async function getStore(): Promise<ContentStore> {
  return (await getRefreshedStore()).content;
}

/** For authors: the revision that the content of this request has at least. */
export async function getRevision(): Promise<number> {
  return (await getRefreshedStore()).revision;
}

/** For authors: the errors anywhere in the course. Built content has none. */
export async function getErrors(): Promise<readonly ContentIssue[]> {
  return (await (await getStore()).errors?.()) ?? [];
}

/** Pages cache data by the course's object, so each course is converted only once. */
const offeredCourses = new WeakMap<Course, Course>();

/**
 * The course map. In development a lesson that cannot be read is missing from it; its own page says why.
 * Tracks lose the steps that need a reference solution which the site withholds.
 */
export async function getCourse(locale: Locale): Promise<Course> {
  const course = await (await getStore()).course(await courseLocale(locale));
  const policy = chooseReferencePolicy(course);
  if (policy === "always") return course;
  const missions = await getMissions();
  const offered = offeredCourses.get(course) ?? removeWithheldSteps(course, missions, policy);
  offeredCourses.set(course, offered);
  return offered;
}

/** A lesson by its stable id; null when the course has no such lesson, or only plans it. */
export const getLesson = cache(async (id: string, locale: Locale): Promise<Loaded<Lesson> | null> =>
  (await getStore()).lesson(id, await courseLocale(locale)),
);

export async function getGlossary(locale: Locale): Promise<readonly GlossaryEntry[]> {
  return (await getStore()).glossary(await courseLocale(locale));
}

/** Instructions and hints of a lab; null when there is no such lab. */
export async function getLabTexts(lab: string, locale: Locale): Promise<Loaded<LabTexts> | null> {
  return (await getStore()).labTexts(lab, await courseLocale(locale));
}

/** The missions and try-its that anybody may play, in the order of the course. */
export async function getMissions(): Promise<readonly MissionListing[]> {
  return (await getAllMissions()).filter(({ examOnly }) => !examOnly);
}

/** Also has the missions for exams only, which no public page may name. */
export async function getAllMissions(): Promise<readonly MissionListing[]> {
  return (await getStore()).missions();
}

/** A mission's definition, its hints, or its solution and debrief; null when there is no such mission. */
export async function getMissionPart<P extends keyof MissionParts>(
  id: string,
  part: P,
): Promise<Loaded<MissionParts[P]> | null> {
  return (await getStore()).missionPart(id, part);
}

/** All question generators, in the order of the course. Pages use lib/site/generators.ts, which applies the policy on references. */
export async function getGenerators(): Promise<readonly CourseGenerator[]> {
  return (await getStore()).generators();
}

/** A generator as an ES module; null when there is no such generator. */
export async function getGeneratorScript(id: string): Promise<string | null> {
  return (await getStore()).generatorScript(id);
}

/** The quizzes' questions that an exam can ask. No public page may show those for exams only. */
export async function getExamQuestions(): Promise<readonly ExamQuestion[]> {
  return (await getStore()).examQuestions();
}

/** A lesson laid out for its author; null in production, and when there is no such lesson. */
export async function getProof(lesson: string): Promise<Proof | null> {
  return (await getStore()).proof?.(lesson) ?? null;
}

/** The URL path of the folder with a language's search index. */
export async function getSearchFolder(locale: Locale): Promise<string> {
  return (await getStore()).searchFolder(await courseLocale(locale));
}

/** A file of the search index in development; undefined in production, and for an unknown name. */
export async function getLiveSearchFile(locale: Locale, name: string): Promise<unknown> {
  return (await getStore()).searchFile?.(locale, name);
}
