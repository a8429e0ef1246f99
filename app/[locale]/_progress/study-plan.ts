import {
  defaultPath,
  readyLessons,
  stepKeysOf,
  type Course,
  type CourseLab,
  type CourseLesson,
} from "@/lib/content";
import type { TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/next-step";
import { stepsOf, type PlanLesson, type PlanStage, type StudyPlan } from "./next-step";

/** A page that hands the same object to several components sends it only once. */
const plans = new WeakMap<Course, StudyPlan>();

/** The data from which the browser finds the reader's next step. */
export function studyPlan(course: Course, locale: Locale): StudyPlan {
  const known = plans.get(course);
  if (known?.locale === locale) return known;
  const lessons = readyLessons(course).filter((each) => !each.optional || isOnTrack(each, course));
  const exercises = course.tracks
    .flatMap(({ steps }) => steps)
    .filter(({ kind }) => kind === "break-it");
  const outline = {
    locale,
    words: messages[locale],
    lessons: lessons.map((lesson) => planLesson(lesson, locale, exercises)),
  };
  const all = stepsOf(outline).map(({ key }) => key);
  const route = (keys: readonly string[]) => keys.map((key) => all.indexOf(key));
  const indexesOf = (step: TrackStep) => route(stepKeysOf(step, lessons));
  const tracks = course.tracks.map(({ id, title, steps, ending }) => {
    const finale = ending?.kind === "finale" && ending.href;
    return [id, { title, steps: steps.map(indexesOf), ...(finale && { finale }) }];
  });
  const plan = { ...outline, path: route(defaultPath(course)), tracks: Object.fromEntries(tracks) };
  plans.set(course, plan);
  return plan;
}

/** Whether a track lists the lesson, or one of its labs or missions. */
function isOnTrack(lesson: CourseLesson, { tracks }: Course): boolean {
  return tracks.some(({ steps }) => steps.some((step) => stepKeysOf(step, [lesson]).length > 0));
}

/** @param exercises the steps "Break it" of all tracks */
function planLesson(
  lesson: CourseLesson,
  locale: Locale,
  exercises: readonly TrackStep[],
): PlanLesson {
  const { id, title, lang, short, minutes, assumes, skippable, labs, missions } = lesson;
  return {
    id,
    title,
    minutes,
    assumes,
    ...(lang && { lang }),
    ...(short && { short }),
    ...(skippable && { skippable }),
    ...(labs[0]?.hasOpening && { hasOpening: true }),
    labs: labs.map((lab) => ({
      id: lab.id,
      title: lab.title,
      stages: lab.stages.map(planStage),
      ...(lab.breakIt &&
        exercises.some((step) => step.id === lab.id) && { breakIt: lab.breakIt.title }),
    })),
    missions: missions.map((one) => ({
      id: one.id,
      title: one.needsCode ? one.title + messages[locale].needsCode : one.title,
      minutes: one.minutes,
    })),
  };
}

function planStage({ id, name, minutes, splitFrom }: CourseLab["stages"][number]): PlanStage {
  return splitFrom === undefined ? [id, name, minutes] : [id, name, minutes, splitFrom];
}
