import {
  chosenTrack,
  isDone,
  isLedByClass,
  isLocked,
  isSamePage,
  nextOnTrack,
  nextOwnStep,
  nextStep,
  stepsAt,
  withCompleted,
  type Learner,
  type NextStep,
  type Step,
  type StudyPlan,
} from "./next-step";

/**
 * What the end of a lesson offers: at most one lesson and one exercise, with the next step first.
 * While a class has work due, it offers that, and the next step of the reader's track.
 * @param follower the next lesson in the course's contents. A newcomer is led there, and so is the reader of an optional lesson, which is on no path
 */
export function stepsAfterLesson(
  plan: StudyPlan,
  learner: Learner,
  lesson: string,
  follower?: string,
): NextStep[] {
  const afterwards = withCompleted(learner, "lesson", lesson);
  const onTrack = nextOnTrack(plan, afterwards);
  if (isLedByClass(afterwards)) {
    const assigned = nextStep(plan, afterwards);
    if (!assigned) return [];
    return onTrack && !isSamePage(onTrack, assigned) ? [assigned, onTrack] : [assigned];
  }

  const isNew = isNewcomer(plan, learner, lesson);
  const inContents = isNew && follower && nextOwnStep(plan, afterwards, "lesson", [follower]);
  const reading = onTrack
    ? nextOnTrack(plan, afterwards, "lesson")
    : inContents || nextLessonOnPath(plan, afterwards, lesson, follower);

  const next = onTrack ?? nextOwnStep(plan, afterwards);
  const isUnrelated = isNew && next?.lesson.id !== lesson;
  if (next && next.kind !== "lesson" && !isUnrelated) return reading ? [next, reading] : [next];

  const left = stepsAt(plan, plan.path).filter(
    (step) => !isDone(step, afterwards) && !isLocked(step, afterwards),
  );
  const exercise = left.find((step) => step.kind !== "lesson" && step.lesson.id === lesson);
  return [reading, exercise].filter((step) => step !== undefined);
}

/** A newcomer has never seen the path. Reading this lesson may have marked it, so that does not count. */
function isNewcomer(plan: StudyPlan, learner: Learner, lesson: string): boolean {
  const hasProgress =
    learner.lessons.some((id) => id !== lesson) || Object.keys(learner.evidence).length > 0;
  return !hasProgress && !chosenTrack(plan, learner);
}

/** A reader who came straight to a late lesson reads on from there, and is not sent back to the first one. */
function nextLessonOnPath(
  plan: StudyPlan,
  learner: Learner,
  lesson: string,
  follower: string | undefined,
): Step | undefined {
  const lessons = stepsAt(plan, plan.path).filter(({ kind }) => kind === "lesson");
  const ids = lessons.map(({ id }) => id);
  const among = ids.includes(lesson) ? ids.slice(ids.indexOf(lesson) + 1) : [follower ?? ""];

  return nextOwnStep(plan, learner, "lesson", among) ?? nextOwnStep(plan, learner, "lesson");
}
