import { curlyQuotes } from "../schema/curly-quotes";
import type { MissionListing } from "@/lib/contract/mission";
import { toStageReference } from "@/lib/contract/split-stages";
import { milestoneMinutes, milestoneStages, stageName } from "@/lib/contract/stages";
import type { CourseHas } from "@/lib/i18n/course-has";
import type { Locale } from "@/lib/i18n/locales";
import * as draftMessages from "@/lib/i18n/messages/draft-lesson";
import * as homeMessages from "@/lib/i18n/messages/home";
import { builtInLessons } from "../schema/built-in";
import type {
  Course,
  CourseLab,
  CourseLesson,
  CourseManifest,
  CourseMission,
} from "../model/types";
import type { LabWithExercise } from "./labs";
import { stepsFor, trackFor } from "./tracks";

/** What the course map needs of a lesson's front matter and quiz. */
export type LessonCard = Pick<CourseLesson, "title" | "summary" | "minutes" | "lang"> &
  Partial<Pick<CourseLesson, "questions" | "dailyReviewQuestions">>;

/** The course in one language. A lesson without a card (planned, or not readable yet) is shown as planned. */
export function courseFor(
  locale: Locale,
  manifest: CourseManifest,
  cardOf: (lesson: string) => LessonCard | null,
  labOf: (lab: string) => LabWithExercise | null,
  allMissions: readonly MissionListing[] = [],
  isDraft: (lesson: string) => boolean = () => false,
): Course {
  const { name, references, report, path } = manifest;
  const home = chooseHome(locale, manifest);

  const entries = manifest.modules.flatMap((module) => module.lessons);
  const practice = new Set(entries.flatMap((entry) => entry.practice ?? []));
  const lessonsWith = (labs: readonly string[]) =>
    entries.filter((entry) => entry.labs.some((lab) => labs.includes(lab))).map(({ id }) => id);

  const allModules = manifest.modules.map((module, index) => ({
    id: module.id,
    number: index + 1,
    title: module.title[locale],
    summary: module.summary[locale],
    lessons: module.lessons.map((entry): CourseLesson => {
      const card = entry.planned ? null : cardOf(entry.id);
      const labs = entry.labs
        .flatMap((id) => labCard(locale, labOf(id), lessonsWith))
        .map((lab): CourseLab => (practice.has(lab.id) ? { ...lab, isPractice: true } : lab));
      const short = entry.short && { short: entry.short[locale] };

      if (!card) {
        return {
          id: entry.id,
          title: entry.planned?.[locale] ?? entry.id,
          ...short,
          status: "planned",
          summary: "",
          minutes: 0,
          questions: 0,
          assumes: entry.assumes,
          labs,
          missions: [],
        };
      }

      const missions = allMissions
        .filter(
          ({ lesson, kind, examOnly }) => lesson === entry.id && kind === "mission" && !examOnly,
        )
        .map(({ id, title, summary, minutes, difficulty, sourceLabs }) => ({
          id,
          title: title[locale],
          summary: summary[locale],
          minutes,
          difficulty,
          ...(sourceLabs && { needsCode: true }),
        }));

      return {
        id: entry.id,
        title: card.title,
        ...(card.lang && { lang: card.lang }),
        ...short,
        ...(entry.skippable && { skippable: true }),
        status: "ready",
        summary: card.summary,
        minutes: card.minutes,
        questions: card.questions ?? 0,
        ...(card.dailyReviewQuestions && { dailyReviewQuestions: card.dailyReviewQuestions }),
        ...(entry.optional && { optional: true }),
        assumes: entry.assumes,
        labs,
        missions,
      };
    }),
  }));

  const modules = allModules.map((module) => ({
    ...module,
    lessons: module.lessons.map((each) => (isDraft(each.id) ? markAsDraft(each, locale) : each)),
  }));
  const lessons = modules.flatMap((module) => module.lessons);

  return {
    ...(name && { name: name[locale] }),
    ...(home && { home }),
    ...(references && { references }),
    ...(report && { report }),
    modules,
    tracks: manifest.tracks.map((track) => trackFor(locale, track, lessons)),
    ...(path && {
      path: {
        start: stepsFor(locale, path.start, lessons),
        order: stepsFor(locale, path.order, lessons),
      },
    }),
  };
}

/** The mark is in the titles, so that every list of lessons shows it. */
function markAsDraft(lesson: CourseLesson, locale: Locale): CourseLesson {
  const { marked } = draftMessages[locale];
  return {
    ...lesson,
    isDraft: true,
    title: marked(lesson.title),
    ...(lesson.short && { short: marked(lesson.short) }),
  };
}

/** Returns undefined for the introduction to Kubernetes, which suits only built-in lessons under Reconcile's name. */
function chooseHome(locale: Locale, { name, home, modules }: CourseManifest): Course["home"] {
  if (home) return { title: home.title[locale], lead: home.lead[locale] };
  const lessons = modules.flatMap((module) => module.lessons);
  if (!name && lessons.some(({ id }) => builtInLessons.has(id))) return undefined;
  const { title, lead } = homeMessages[locale].ownCourse;
  return { title: name?.[locale] ?? title, lead };
}

function labCard(
  locale: Locale,
  lab: LabWithExercise | null,
  lessonsWith: (labs: readonly string[]) => string[],
): CourseLab[] {
  if (!lab) return [];
  const split = milestoneMinutes(lab);
  return [
    {
      id: lab.id,
      title: curlyQuotes(lab.title[locale]),
      summary: curlyQuotes(lab.summary[locale]),
      minutes: lab.minutes,
      ...(split && { split, basics: milestoneStages(lab) }),
      ...(lab.openProblem && {
        openProblem: { id: lab.openProblem.id, title: lab.openProblem.title[locale] },
      }),
      ...(lab.breakIt && {
        breakIt: {
          title: curlyQuotes(lab.breakIt.title[locale]),
          stagesByBug: lab.breakIt.bugs.map(({ neededStages }) => neededStages),
        },
      }),
      points: lab.points,
      ...(lab.opening && { hasOpening: true }),
      stages: lab.groups.map((stage) => ({
        ...toStageReference(stage),
        name: stageName(stage.title[locale]),
        minutes: lab.stages[stage.id] ?? 0,
      })),
      ...(lab.formerOrder && { formerOrder: lab.formerOrder }),
      assumes: lessonsWith([...lab.buildsOn, lab.id]),
    },
  ];
}

/** The lessons that can be opened, in the order of study. */
export function readyLessons(course: Course): CourseLesson[] {
  return course.modules
    .flatMap((module) => module.lessons)
    .filter((lesson) => lesson.status === "ready");
}

/** The written lessons with these ids, in the order of study. */
export function lessonsById(course: Course, ids: readonly string[]): CourseLesson[] {
  return readyLessons(course).filter(({ id }) => ids.includes(id));
}

/** The labs of these lessons. A lab that several of them list is there once. */
export function labsOf(lessons: readonly CourseLesson[]): CourseLab[] {
  return [...new Map(lessons.flatMap(({ labs }) => labs).map((lab) => [lab.id, lab])).values()];
}

/** The ids of the labs that the course's lessons list. An installation may have more. */
export const labIdsOf = ({ modules }: Course): string[] =>
  labsOf(modules.flatMap(({ lessons }) => lessons)).map(({ id }) => id);

/** The course's missions, in the order of its lessons. */
export const missionsOf = (course: Course): CourseMission[] =>
  readyLessons(course).flatMap(({ missions }) => missions);

/** Every page that mentions labs or missions in general asks this function first. */
export const courseHas = (course: Course): CourseHas => ({
  labs: labIdsOf(course).length > 0,
  missions: missionsOf(course).length > 0,
});
