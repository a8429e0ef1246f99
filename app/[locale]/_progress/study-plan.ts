import {
  defaultPath,
  readyLessons,
  stepKeysOf,
  type Course,
  type CourseLab,
  type CourseLesson,
} from "@/lib/content";
import type { StepReference, Track, TrackEnding } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/next-step";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import {
  stepsOf,
  type PlanLesson,
  type PlanStage,
  type PlanTrack,
  type StudyPlan,
} from "./next-step";

/** A page that hands the same object to several components sends it only once. */
const plans = new WeakMap<Course, { plain: StudyPlan; withFormerSteps: StudyPlan }>();

/** The data from which the browser finds the reader's next step. The page of a step leads on through its track's current version. */
export function studyPlan(course: Course, locale: Locale): StudyPlan {
  return getPlans(course, locale).plain;
}

/** The plan for pages that show how far the reader is on a track. It adds the tracks' earlier versions. */
export function planWithFormerSteps(course: Course, locale: Locale): StudyPlan {
  return getPlans(course, locale).withFormerSteps;
}

function getPlans(course: Course, locale: Locale): Record<"plain" | "withFormerSteps", StudyPlan> {
  const cached = plans.get(course);
  if (cached?.plain.locale === locale) return cached;
  const onTracks = course.tracks.flatMap(({ steps, formerSteps = [] }) => [
    ...steps,
    ...formerSteps.flat(),
  ]);
  const lessons = readyLessons(course).filter((each) => !each.optional || hasAny(each, onTracks));
  const exercises = onTracks.filter(({ kind }) => kind === "break-it");
  const outline = {
    locale,
    words: messages[locale],
    lessons: lessons.map((lesson) => planLesson(lesson, locale, exercises)),
  };
  const allKeys = stepsOf(outline).map(({ key }) => key);
  const toIndexes = (keys: readonly string[]) => keys.map((key) => allKeys.indexOf(key));
  const indexesOf = (step: StepReference) => toIndexes(stepKeysOf(step, lessons));
  const planTrack = ({ title, steps, ending }: Track): PlanTrack => ({
    title,
    steps: steps.map(indexesOf),
    ...(ending && { ending: planEnding(ending, locale) }),
  });
  const addFormerSteps = (track: Track): PlanTrack => ({
    ...planTrack(track),
    formerSteps: track.formerSteps?.map((steps) => steps.flatMap(indexesOf)) ?? [],
  });
  const path = toIndexes(defaultPath(course));
  const planWith = (convert: (track: Track) => PlanTrack): StudyPlan => {
    const tracks = course.tracks.map((track) => [track.id, convert(track)]);
    return { ...outline, path, tracks: Object.fromEntries(tracks) };
  };
  const both = { plain: planWith(planTrack), withFormerSteps: planWith(addFormerSteps) };
  plans.set(course, both);
  return both;
}

function planEnding(ending: TrackEnding, locale: Locale): NonNullable<PlanTrack["ending"]> {
  const text = trackMessages[locale];
  const label = text.toEnding[ending.kind](ending.title);
  return { label, href: ending.href, ...(ending.kind === "mission" && { isStep: true }) };
}

/** Whether one of these steps is the lesson, or one of its labs or missions. */
function hasAny(lesson: CourseLesson, steps: readonly StepReference[]): boolean {
  return steps.some((step) => stepKeysOf(step, [lesson]).length > 0);
}

/** @param exercises the steps "Break it" of all tracks */
function planLesson(
  lesson: CourseLesson,
  locale: Locale,
  exercises: readonly StepReference[],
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
