import type { EvidenceByLab } from "@/lib/contract/evidence";
import { isMissionDone } from "@/lib/contract/mission";
import { isStoredPrediction } from "@/lib/contract/prediction";
import type { StageReference } from "@/lib/contract/split-stages";
import { areFinished, computeLabStatus, type LabStatus } from "@/lib/contract/stage-status";

export interface ProgressModule {
  id: string;
  number: number;
  title: string;
  lessons: readonly ProgressLesson[];
  missions: readonly ProgressMission[];
}

/** A written lesson, as the progress page lists it. */
export interface ProgressLesson {
  id: string;
  title: string;
  /** Set if the title is not in the language of the page. */
  lang?: string | undefined;
  /** Its name on the map, if that is not its title. */
  short?: string | undefined;
  optional?: boolean | undefined;
  href: string;
  /** The number of questions that its quiz asks a new reader. */
  questions: number;
  labs: readonly ProgressLab[];
}

export interface ProgressLab {
  id: string;
  title: string;
  href: string;
  stages: readonly StageReference[];
  /** The ids of the stages up to its milestone, if it has one. */
  basics?: readonly string[] | undefined;
  /** It is practice in depth. */
  isPractice?: boolean;
}

export interface ProgressMission {
  id: string;
  title: string;
  href: string;
  /** The id of the lesson that it belongs to. */
  lesson: string;
}

/** A learner's progress, from the account and the browser together. */
export interface LearnerProgress {
  /** Ids of lessons. */
  read: readonly string[];
  /** By lesson. A quiz that was never tried has no entry. */
  quizzes: Readonly<Record<string, { right: number; answered: number }>>;
  evidence: EvidenceByLab;
}

/** Counts stored answers by lesson. Predictions are stored among them, and are not counted. */
export function countAnswers(
  answers: readonly { lesson: string; question: string; correct: boolean }[],
): LearnerProgress["quizzes"] {
  const counts = new Map<string, LearnerProgress["quizzes"][string]>();
  for (const { lesson, question, correct } of answers) {
    if (isStoredPrediction(question)) continue;
    const { right = 0, answered = 0 } = counts.get(lesson) ?? {};
    counts.set(lesson, { right: right + Number(correct), answered: answered + 1 });
  }
  return Object.fromEntries(counts);
}

/** A learner who answered questions that the quiz no longer asks keeps the score that they had. */
export function quizScore(
  { id, questions }: Pick<ProgressLesson, "id" | "questions">,
  { quizzes }: Pick<LearnerProgress, "quizzes">,
): { right: number; all: number } {
  const { right = 0, answered = 0 } = quizzes[id] ?? {};
  return { right, all: Math.max(questions, answered) };
}

/** Whether the learner has reached the lab's milestone, but has not passed the whole lab. */
export function hasOnlyBasics({ basics }: Pick<ProgressLab, "basics">, status: LabStatus): boolean {
  return basics !== undefined && !status.pass && areFinished(status, basics);
}

/** The labs of these modules. A lab that several lessons list is there once. */
export function labsIn(modules: readonly ProgressModule[]): ProgressLab[] {
  const labs = modules.flatMap(({ lessons }) => lessons.flatMap((lesson) => lesson.labs));
  return [...new Map(labs.map((lab) => [lab.id, lab])).values()];
}

/** The ids of all that can be done in a course. */
export interface CourseIds extends Record<"lessons" | "optional" | "missions", readonly string[]> {
  readonly labs: readonly Pick<ProgressLab, "id" | "stages" | "basics">[];
}

export function courseIds(modules: readonly ProgressModule[]): CourseIds {
  const lessons = modules.flatMap((module) => module.lessons);
  const ids = (all: readonly { id: string }[]) => all.map(({ id }) => id);
  return {
    lessons: ids(lessons.filter(({ optional }) => !optional)),
    optional: ids(lessons.filter(({ optional }) => optional)),
    labs: labsIn(modules).map(({ id, stages, basics }) => ({ id, stages, basics })),
    missions: ids(modules.flatMap(({ missions }) => missions)),
  };
}

interface Count {
  done: number;
  all: number;
  /** How many of `done` are labs of which only the basics are finished. */
  basics?: number;
}

export type Counts = Record<"labs" | "lessons" | "missions", Count>;

/** An optional lesson counts only once it is read, so that skipping it leaves no gap. */
export function countDone(ids: CourseIds, done: Omit<LearnerProgress, "quizzes">): Counts {
  const isRead = (id: string) => done.read.includes(id);
  const count = (all: readonly string[], isDone: (id: string) => boolean) => ({
    done: all.filter(isDone).length,
    all: all.length,
  });
  const labs = ids.labs.map((lab) => ({ lab, status: computeLabStatus(lab, done.evidence) }));
  const passed = { done: labs.filter(({ status }) => status.pass).length, all: labs.length };
  const basics = labs.filter(({ lab, status }) => hasOnlyBasics(lab, status)).length;
  return {
    labs: basics > 0 ? { ...passed, done: passed.done + basics, basics } : passed,
    lessons: count([...ids.lessons, ...ids.optional.filter(isRead)], isRead),
    missions: count(ids.missions, (id) => isMissionDone(id, done)),
  };
}
