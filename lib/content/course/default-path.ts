/** The order in which a reader without a track is led through the whole course. */
import { difficulties } from "@/lib/contract/mission";
import { stepKey, type StepReference } from "@/lib/contract/track";
import type { Course, CourseLesson } from "../model/types";
import { labsOf, readyLessons } from "./course";

/** A lesson or mission. It ends a run of lab stages. */
interface Break {
  readonly key: string;
  readonly isLesson: boolean;
  /** The steps that must come first. */
  readonly needs: readonly string[];
}

interface Stage {
  readonly key: string;
  readonly minutes: number;
  /** It is the first stage of its lab. */
  readonly isFirst: boolean;
  /** The key of its lesson. */
  readonly lesson: string;
}

/** The first run of stages after the listed start may take this long, and each later run a little longer. */
const firstRunMinutes = 30;
const moreMinutesPerRun = 4;
/** A run that would take longer is interrupted, even by a lesson that comes early. */
const maxRunMinutes = 140;
/** Another lesson is normally read only while at most this many lessons that were read still have stages left. */
const lessonsAhead = 1;

/** The lessons that can be suggested as a next step. */
export const suggestedLessons = (course: Course): CourseLesson[] =>
  readyLessons(course).filter(({ optional }) => !optional);

/** The keys of a step: one for each stage of a lab, and none if these lessons do not have the step. */
export function stepKeysOf(
  { kind, id, stages }: StepReference,
  lessons: readonly CourseLesson[],
): string[] {
  if (kind === "lesson" || kind === "mission") {
    const all = kind === "lesson" ? lessons : lessons.flatMap(({ missions }) => missions);
    return all.some((each) => each.id === id) ? [stepKey(kind, id)] : [];
  }
  const lab = labsOf(lessons).find((each) => each.id === id);
  if (kind === "break-it") return lab?.breakIt ? [stepKey(kind, id)] : [];
  return lab ? (stages ?? lab.stages).map((stage) => stepKey(kind, id, stage.id)) : [];
}

/**
 * The key of every lesson, lab stage and mission, once. The steps of `path.start` come first. After them, the labs follow
 * each other in the order of their lessons, and lessons and missions are spread evenly between their stages.
 * A lab that is practice in depth has only the stages that `path.start` lists.
 */
export function defaultPath(course: Course): string[] {
  const lessons = suggestedLessons(course);
  const keysOf = (steps: readonly StepReference[] = []) =>
    steps.flatMap((step) => stepKeysOf(step, lessons));
  const order = studyOrder(lessons, keysOf(course.path?.order));
  const path = new Set(keysOf(course.path?.start));
  const stages = stagesOf(order.flatMap((key) => lessonOf(lessons, key) ?? []));
  const breaks = breaksOf(lessons, order);
  const isUnplaced = ({ key }: Stage | Break) => !path.has(key);
  const isReady = (step: Break) => isUnplaced(step) && step.needs.every((key) => path.has(key));
  const readyMission = () => breaks.find((step) => !step.isLesson && isReady(step));

  // A run is a series of lab stages with no lesson or mission between them.
  let runMinutes = 0;
  let longestRun = firstRunMinutes;

  function addBreak(key: string): void {
    path.add(key);
    if (runMinutes > 0) longestRun += moreMinutesPerRun;
    runMinutes = 0;
  }

  for (const [index, stage] of stages.entries()) {
    if (!isUnplaced(stage)) continue;
    const missionBeforeLesson = runMinutes > 0 && !path.has(stage.lesson) && readyMission();
    if (missionBeforeLesson) addBreak(missionBeforeLesson.key);
    // Lessons without a lab may come before this stage's lesson.
    const untilLesson = breaks.slice(0, breaks.findIndex(({ key }) => key === stage.lesson) + 1);
    for (const step of untilLesson) if (step.isLesson && isUnplaced(step)) addBreak(step.key);

    const remainingStages = stages.slice(index).filter(isUnplaced);
    const minutesLeft = remainingStages.reduce((sum, { minutes }) => sum + minutes, runMinutes);
    const evenRun = minutesLeft / Math.max(breaks.filter(isUnplaced).length, 1);
    const targetMinutes = Math.max(firstRunMinutes, Math.min(evenRun, longestRun));
    // The end of a lab is a good place for a break, even if it comes early.
    const isDue = stage.isFirst
      ? runMinutes > targetMinutes / 2
      : runMinutes + stage.minutes / 2 > targetMinutes;
    const isTooLong = runMinutes + stage.minutes > maxRunMinutes;
    if (runMinutes > 0 && (isDue || isTooLong)) {
      // A lesson should still be fresh when its lab begins, so it is not read much earlier.
      const readLessonsWithStagesLeft = new Set(
        remainingStages.flatMap(({ lesson }) => (path.has(lesson) ? [lesson] : [])),
      );
      const mayRead =
        readLessonsWithStagesLeft.size <= lessonsAhead || runMinutes > targetMinutes || isTooLong;
      const lesson = mayRead ? breaks.find(isReady) : undefined;
      const step = readyMission() ?? lesson;
      if (step) addBreak(step.key);
    }
    path.add(stage.key);
    runMinutes += stage.minutes;
  }
  for (const { key } of breaks) path.add(key);
  return [...path];
}

/**
 * The id of the lesson to read for a mission. That is its own, unless the start of the path has the
 * mission before that lesson. Then it is the lesson that the mission follows there.
 */
export function lessonOfMission(course: Course, mission: string): string | undefined {
  const lessons = readyLessons(course);
  const ownLesson = lessons.find(({ missions }) => missions.some(({ id }) => id === mission))?.id;
  const start = course.path?.start ?? [];
  const place = start.findIndex(({ kind, id }) => kind === "mission" && id === mission);
  const lessonsBefore = start
    .slice(0, Math.max(place, 0))
    .filter(({ kind, id }) => kind === "lesson" && lessons.some((lesson) => lesson.id === id));
  return lessonsBefore.some(({ id }) => id === ownLesson)
    ? ownLesson
    : (lessonsBefore.at(-1)?.id ?? ownLesson);
}

const lessonOf = (lessons: readonly CourseLesson[], key: string) =>
  lessons.find(({ id }) => stepKey("lesson", id) === key);

/**
 * The keys of all lessons, and of the listed missions. A lesson that is not listed follows the one before it in the
 * contents. The lessons that it or its labs assume move ahead of it.
 */
function studyOrder(lessons: readonly CourseLesson[], listed: readonly string[]): string[] {
  const preferredOrder = [...listed];
  let previous = "";
  for (const { id } of lessons) {
    const key = stepKey("lesson", id);
    if (!preferredOrder.includes(key))
      preferredOrder.splice(preferredOrder.indexOf(previous) + 1, 0, key);
    previous = key;
  }
  const seen = new Set<string>();
  function withAssumed(key: string): string[] {
    if (seen.has(key)) return [];
    seen.add(key);
    const lesson = lessonOf(lessons, key);
    const assumed = lesson ? [lesson, ...lesson.labs].flatMap(({ assumes }) => assumes) : [];
    return [...assumed.flatMap((id) => withAssumed(stepKey("lesson", id))), key];
  }
  return preferredOrder.flatMap(withAssumed);
}

function stagesOf(lessons: readonly CourseLesson[]): Stage[] {
  return lessons.flatMap((lesson) =>
    lesson.labs
      .filter(({ isPractice }) => !isPractice)
      .flatMap((lab) =>
        lab.stages.map(({ id, minutes }, index) => ({
          key: stepKey("lab", lab.id, id),
          minutes,
          isFirst: index === 0,
          lesson: stepKey("lesson", lesson.id),
        })),
      ),
  );
}

/** Each lesson is followed by its missions, easiest first, except for those that have their own place in `order`. */
function breaksOf(lessons: readonly CourseLesson[], order: readonly string[]): Break[] {
  const missions = lessons.flatMap((lesson) =>
    lesson.missions
      .toSorted((a, b) => difficulties.indexOf(a.difficulty) - difficulties.indexOf(b.difficulty))
      .map(({ id, needsCode }) => ({
        key: stepKey("mission", id),
        lesson: stepKey("lesson", lesson.id),
        // Such a mission shows the source of a reference solution, which would spoil the lab.
        labStages: needsCode ? stagesOf([lesson]).map(({ key }) => key) : [],
      })),
  );
  const breaks: Break[] = [];
  let lastLesson: string[] = [];
  for (const key of order) {
    if (lessonOf(lessons, key)) {
      breaks.push({ key, isLesson: true, needs: lastLesson });
      lastLesson = [key];
    }
    for (const mission of missions) {
      if (key === (order.includes(mission.key) ? mission.key : mission.lesson)) {
        breaks.push({
          key: mission.key,
          isLesson: false,
          needs: [...lastLesson, ...mission.labStages],
        });
      }
    }
  }
  return breaks;
}
