/** Decides the reader's next step. Every page that suggests one asks this file. */
import { breakItMinutes, breakItPath } from "@/lib/contract/break-it";
import { isUnsubmitted, type OpenWork } from "@/lib/contract/classwork";
import { evidenceOf, groupEvidence } from "@/lib/contract/evidence";
import { createMissionPass, missionPath, missionStages } from "@/lib/contract/mission";
import {
  isStepDone,
  isStepLeft,
  stepKey,
  type StepLink,
  type TrackStep,
} from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type * as messages from "@/lib/i18n/messages/next-step";
import type { KnownClasswork } from "@/lib/progress/client/classwork";
import type { Reader } from "@/lib/progress/client/reader";

interface Titled {
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
}

export type PlanStage = readonly [id: string, name: string, minutes: number, splitFrom?: string];

export interface PlanLesson extends Titled {
  readonly lang?: string;
  readonly short?: string;
  readonly skippable?: boolean;
  /** The first stage of its lab is at the top of its page. */
  readonly hasOpening?: boolean;
  readonly assumes: readonly string[];
  readonly labs: readonly {
    readonly id: string;
    readonly title: string;
    readonly stages: readonly PlanStage[];
    /** The title of its exercise "Break it", if a track has that as a step. */
    readonly breakIt?: string;
  }[];
  readonly missions: readonly Titled[];
}

export interface PlanTrack {
  readonly title: string;
  /** The track's steps. A step in a lab has an index for each of its stages. */
  readonly steps: readonly (readonly number[])[];
  /** The indexes of each earlier version. Only `planWithFormerSteps` has them. */
  readonly formerSteps?: readonly (readonly number[])[];
  /** `isStep` is set for a final mission. Other endings follow the last step. */
  readonly ending?: StepLink & { readonly isStep?: true };
}

/** The course, as far as the next step depends on it. Many pages carry it, so its routes are indexes into `stepsOf`. */
export interface StudyPlan {
  readonly locale: Locale;
  readonly words: typeof messages.en;
  readonly lessons: readonly PlanLesson[];
  readonly path: readonly number[];
  readonly tracks: Readonly<Record<string, PlanTrack>>;
}

/** A lesson, a mission, an exercise "Break it", or one stage of a lab. */
export interface Step extends Titled {
  readonly key: string;
  readonly kind: TrackStep["kind"];
  /** Set for a stage of a lab. */
  readonly stage?: string;
  readonly splitFrom?: string | undefined;
  /** The title, or a shorter form of it for a button. */
  readonly name: string;
  readonly href: string;
  readonly lesson: PlanLesson;
  /** Set for a lesson that the reader has left after its opening. */
  readonly isBegun?: true;
}

/** Assigned work can be an exam or a problem set, or belong to an optional lesson. The plan has none of those. */
export interface NextStep extends Omit<Step, "kind" | "lesson" | "minutes"> {
  readonly kind: OpenWork["kind"];
  readonly lesson?: PlanLesson | undefined;
  readonly minutes?: number;
  /** The id of the assignment that asks for this step. */
  readonly assignment?: string;
  /** The work is complete, and only has to be submitted. */
  readonly isUnsubmitted?: boolean;
}

export type Learner = Omit<Reader, "viewer"> & {
  /** The id of the chosen track, or "". */
  readonly track: string;
  readonly classwork?: KnownClasswork;
};

type Page = Pick<NextStep, "kind" | "id">;

type Outline = Omit<StudyPlan, "path" | "tracks">;

/** A page asks for the steps several times in each render. */
const stepsByLessons = new WeakMap<Outline["lessons"], readonly Step[]>();

export function stepsOf(outline: Outline): readonly Step[] {
  const steps = stepsByLessons.get(outline.lessons) ?? listSteps(outline);
  stepsByLessons.set(outline.lessons, steps);
  return steps;
}

export function stepsAt(outline: Outline, indexes: readonly number[]): Step[] {
  const steps = stepsOf(outline);
  return indexes.flatMap((index) => steps[index] ?? []);
}

function listSteps({ locale, lessons, words }: Outline): Step[] {
  return lessons.flatMap((lesson) => {
    const step = (
      kind: Step["kind"],
      { id, title, minutes }: Titled,
      href: string,
      stage?: string,
    ): Step => {
      const key = stepKey(kind, id, stage);
      return { key, kind, id, title, name: title, minutes, href, lesson, ...(stage && { stage }) };
    };
    return [
      {
        ...step("lesson", lesson, `/${locale}/learn/${lesson.id}`),
        name: lesson.short ?? lesson.title,
      },
      ...lesson.labs.flatMap(({ id, title, stages }) =>
        stages.map(([stage, name, minutes, splitFrom]) => ({
          ...step(
            "lab",
            { id, title: title + words.comma + name, minutes },
            `/${locale}/labs/${id}`,
            stage,
          ),
          splitFrom,
        })),
      ),
      ...lesson.labs.flatMap(({ id, breakIt: title }) =>
        title
          ? step("break-it", { id, title, minutes: breakItMinutes }, `/${locale}${breakItPath(id)}`)
          : [],
      ),
      ...lesson.missions.map((mission) =>
        step("mission", mission, missionPath(locale, mission.id)),
      ),
    ];
  });
}

/** Undefined if the learner has chosen no track, or one that the course no longer has. */
export function chosenTrack({ tracks }: StudyPlan, { track }: Learner): PlanTrack | undefined {
  return Object.hasOwn(tracks, track) ? tracks[track] : undefined;
}

/**
 * The most urgent work that a class has assigned, or else the learner's own next step. Undefined
 * when all is done, and for as long as their classes are not known.
 */
export function nextStep(plan: StudyPlan, learner: Learner): NextStep | undefined {
  if (!isLedByClass(learner)) return nextOwnStep(plan, learner);
  const work = findDueWork(learner);
  return work && nextInAssignment(plan, learner, work);
}

/** Whether assigned work comes before the learner's own steps, or may turn out to. */
export function isLedByClass(learner: Learner): boolean {
  return learner.classwork === "pending" || findDueWork(learner) !== undefined;
}

/** Whether the step's page would refuse the learner, because it shows a withheld solution. */
export function isLocked({ kind, id }: Page, { classwork }: Learner): boolean {
  if (typeof classwork !== "object" || kind === "exam" || kind === "problem-set") return false;
  return classwork.locked.includes(stepKey(kind, id));
}

export const isSamePage = (one: Page, other: Page): boolean =>
  one.kind === other.kind && one.id === other.id;

function findDueWork(learner: Learner): OpenWork | undefined {
  const { classwork, lessons } = learner;
  if (typeof classwork !== "object") return undefined;

  // The browser knows before the server that a lesson was read.
  const isRead = ({ kind, id }: OpenWork): boolean => kind === "lesson" && lessons.includes(id);
  return classwork.work.find((work) => work.isDue && !isRead(work) && !isLocked(work, learner));
}

function nextInAssignment(plan: StudyPlan, learner: Learner, work: OpenWork): NextStep {
  const { kind, id, assignment } = work;
  const steps = stepsOf(plan);
  const lesson = steps.find((step) => isSamePage(step, work))?.lesson;
  const { classwork, evidence } = learner;
  const isComplete = typeof classwork === "object" && isUnsubmitted(work, classwork, evidence);

  const reading = steps.find((step) => step.kind === "lesson" && step.lesson === lesson);
  const isUnread = reading !== undefined && !isDone(reading, learner);
  // Not everybody marks a lesson as read, so a student at work in the lab is not sent back to it.
  const isBeforeLab = kind === "lab" && !isComplete && !hasWorkedInLab(plan, learner, id);
  if (isUnread && (kind === "lesson" || isBeforeLab)) {
    return { ...skipOpening(reading, learner), name: reading.title, assignment };
  }

  const title = work.title[plan.locale];
  const href = `/${plan.locale}${work.path}`;
  return {
    key: assignment,
    kind,
    id,
    title,
    name: title,
    href,
    lesson,
    assignment,
    isUnsubmitted: isComplete,
  };
}

/** Whether the learner has passed a stage of the lab, other than one at the top of its lesson. */
function hasWorkedInLab(plan: StudyPlan, learner: Learner, lab: string): boolean {
  const stages = stepsOf(plan).filter(({ kind, id }) => kind === "lab" && id === lab);
  const inLab = stages[0]?.lesson.hasOpening ? stages.slice(1) : stages;
  return inLab.some((stage) => isDone(stage, learner));
}

/**
 * The next step in the chosen track until none is left, and otherwise on the course's path. Undefined when all is done.
 * @param kind for a reader who wants only steps of this kind
 * @param among the ids that may be returned. Default: all
 */
export function nextOwnStep(
  plan: StudyPlan,
  learner: Learner,
  kind?: Step["kind"],
  among?: readonly string[],
): Step | undefined {
  return (
    nextOnTrack(plan, learner, kind, among) ?? nextAmong(plan, plan.path, learner, kind, among)
  );
}

/** Like {@link nextOwnStep}, but never leaves the chosen track. A lesson has the title that the track's page shows. */
export function nextOnTrack(
  plan: StudyPlan,
  learner: Learner,
  kind?: Step["kind"],
  among?: readonly string[],
): Step | undefined {
  const track = chosenTrack(plan, learner);
  if (!track) return undefined;
  const next = nextAmong(plan, track.steps.flat(), learner, kind, among);
  return next && { ...next, name: next.title };
}

function nextAmong(
  plan: StudyPlan,
  indexes: readonly number[],
  learner: Learner,
  kind?: Step["kind"],
  among?: readonly string[],
): Step | undefined {
  const isWanted = (step: Step) =>
    (!kind || step.kind === kind) && among?.includes(step.id) !== false && !isLocked(step, learner);
  const findPlace = indexes === plan.path ? findPlaceOnPath : findPlaceOnTrack;
  const next = nextOnRoute(stepsAt(plan, indexes), learner, isWanted, findPlace);
  return next?.kind === "lesson" ? skipOpening(next, learner) : next;
}

/** A learner who has done the stage at the top of a lesson continues with its text. */
function skipOpening(step: Step, learner: Learner): Step {
  if (!step.lesson.hasOpening || !hasBegunLab(step.lesson, learner)) return step;
  return { ...step, isBegun: true, name: step.title, href: `${step.href}#lesson-text` };
}

/** The learner as they will be after the lesson or mission on this page. */
export function withCompleted(learner: Learner, kind: "lesson" | "mission", id: string): Learner {
  if (isStepDone({ kind, id }, learner)) return learner;
  return {
    ...learner,
    ...(kind === "lesson"
      ? { lessons: [...learner.lessons, id] }
      : {
          evidence: groupEvidence([
            ...Object.entries(learner.evidence),
            [missionStages, [createMissionPass(id)]],
          ]),
        }),
    recent: [stepKey(kind, id), ...learner.recent],
    editedAt: 0,
  };
}

/** An exercise that was withheld counts too, so that the reader is led past it. */
export const isDone = (
  { kind, id, stage, splitFrom }: Pick<Step, "kind" | "id" | "stage" | "splitFrom">,
  learner: Learner,
) => !isStepLeft({ kind, id, ...(stage && { stages: [{ id: stage, splitFrom }] }) }, learner);

const hasBegunLab = ({ labs }: PlanLesson, { evidence }: Learner) =>
  labs.some(({ id }) => evidenceOf(evidence, id).length > 0);

/** The steps of a route that the learner still has to do. A lesson on basics that they have gone past is not among them. */
export function listStepsLeft(route: readonly Step[], learner: Learner): Step[] {
  return omitDoneAndSkipped(route, new Set(route.filter((step) => isDone(step, learner))));
}

function omitDoneAndSkipped(route: readonly Step[], done: ReadonlySet<Step>): Step[] {
  const furthest = route.findLastIndex((step) => step.kind !== "lab" && done.has(step));
  const isSkipped = (step: Step, index: number): boolean =>
    step.kind === "lesson" && step.lesson.skippable === true && index < furthest;
  return route.filter((step, index) => !done.has(step) && !isSkipped(step, index));
}

function nextOnRoute(
  route: readonly Step[],
  learner: Learner,
  isWanted: (step: Step) => boolean,
  findPlace: typeof findPlaceOnTrack,
): Step | undefined {
  const done = new Set(route.filter((step) => isDone(step, learner)));
  const left = new Set(omitDoneAndSkipped(route, done));
  const open = [...left].filter(isWanted);
  const nextStageOf = (lab: string) => open.find((step) => step.kind === "lab" && step.id === lab);

  // The learner has left a stage unfinished, and has done nothing since.
  const unfinished = learner.editedAt > learner.doneAt && nextStageOf(learner.lab);
  if (unfinished) return unfinished;

  const [latest] = learner.recent.flatMap(
    (key) => route.findLast((step) => done.has(step) && stepKey(step.kind, step.id) === key) ?? [],
  );
  // The learner has passed over a break to stay in a lab. The route's next break is offered when it comes.
  const passedOver = latest?.kind === "lab" && route[route.indexOf(latest) - 1];
  if (
    passedOver &&
    !done.has(passedOver) &&
    passedOver.key !== stepKey("lesson", latest.lesson.id)
  ) {
    const stage = nextStageOf(latest.id);
    if (stage) return stage;
  }

  // Not everybody marks a lesson as read, so a begun lab counts too. An opening is done before its lesson is read.
  const isKnown = (step: Step) =>
    !left.has(step) ||
    (step.kind === "lesson" && !step.lesson.hasOpening && hasBegunLab(step.lesson, learner));
  const wanted = open.filter((step) => !isKnown(step));
  // A learner who has jumped ahead goes on from there, for as long as there are steps that they are ready for.
  const place = latest ? findPlace(latest, route, done) : 0;
  const readyStep = wanted.find((step) => {
    const index = route.indexOf(step);
    return index === place || (index > place && needsOf(step, route).every(isKnown));
  });
  return readyStep ?? wanted[0] ?? open[0];
}

/** The path offers a lesson's missions between the stages of its lab, so the search begins at the lesson. */
const findPlaceOnPath = (latest: Step, route: readonly Step[]): number =>
  route.indexOf(lessonBefore(latest, route) ?? latest);

/** A track leads forward. The search begins at the latest step, or at a lab's lesson directly before it. */
function findPlaceOnTrack(latest: Step, route: readonly Step[], done: ReadonlySet<Step>): number {
  const index = route.indexOf(latest);
  if (latest.kind !== "lab") return index;
  const isInLab = (step?: Step): boolean => step?.kind === "lab" && step.id === latest.id;
  const before = listStepsBefore(latest, route).findLast((step) => !isInLab(step));
  if (!before) return 0;
  // A track may return to a lab. Stages that were finished ahead of time don't move the learner there.
  const earlierStageInLab = listStepsBefore(before, route).findLast(
    (step) => isInLab(step) && done.has(step),
  );
  const isAheadOfTime = earlierStageInLab && !done.has(before) && !isInLab(route[index + 1]);
  if (isAheadOfTime) return findPlaceOnTrack(earlierStageInLab, route, done);
  return route.indexOf(before) + (before === lessonBefore(latest, route) ? 0 : 1);
}

const listStepsBefore = (step: Step, route: readonly Step[]) => route.slice(0, route.indexOf(step));

/** The lesson of a stage or mission, if the route has it before that step. */
const lessonBefore = (step: Step, route: readonly Step[]) =>
  listStepsBefore(step, route).find(
    ({ kind, lesson }) => kind === "lesson" && lesson === step.lesson,
  );

/** The earlier steps of the route that a step builds on directly. */
function needsOf(step: Step, route: readonly Step[]): Step[] {
  const before = listStepsBefore(step, route);
  const lessons = before.filter(({ kind }) => kind === "lesson");
  if (step.kind === "lesson") {
    return lessons.filter(
      ({ id, lesson }) => step.lesson.assumes.includes(id) && !lesson.skippable,
    );
  }
  const stage = before.findLast(
    ({ kind, id }) => kind === "lab" && step.kind !== "mission" && id === step.id,
  );
  const need = stage ?? lessonBefore(step, route) ?? lessons.at(-1);
  return need ? [need] : [];
}
