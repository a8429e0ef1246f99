/** The requests and responses between the pages of an exam and the server. Times are ms since the epoch, on the server's clock. */
import type { Question, Solution } from "./generated-question";
import type { Mission } from "./mission";
import type { PossibleCause } from "./mission-diagnosis";
import type { MissionScore } from "./mission-score";
import type { Text } from "./text";

export const taskKinds = ["mission", "question"] as const;
export type TaskKind = (typeof taskKinds)[number];

/**
 * When students see an exam's solutions:
 * - `withheld`: not until an instructor releases them
 * - `after-close`: once it has closed for everybody. Releasing the solutions sets it
 * - `after-make-ups`: once it has closed, nobody has missed it, and no make-up is outstanding
 */
export const solutionPolicies = ["after-make-ups", "after-close", "withheld"] as const;
export type SolutionPolicy = (typeof solutionPolicies)[number];
/** The policy of a request that names none. */
export const defaultSolutionPolicy: SolutionPolicy = "withheld";

/** The ways to repair one entry of a pool for everybody who drew it. */
export const corrections = ["full-credit", "new-key"] as const;
export type Correction = (typeof corrections)[number];

export const examLimits = {
  tasks: 100,
  pool: 500,
  taskPoints: 100,
  title: 100,
  tries: 20,
  lateDays: 60,
} as const;

/**
 * - `waiting`: the exam has not opened
 * - `ready`: the student may start
 * - `running`: the student's clock is running
 * - `ended`: the student has handed in, or their time is up
 * - `missed`: the exam closed before the student started
 */
export type SittingPhase = "waiting" | "ready" | "running" | "ended" | "missed";

/** A student's tries at one question of a problem set. */
export interface QuestionTries {
  /** The answers that they have had checked, oldest first. */
  readonly checked: readonly string[];
  /** One of those was right. */
  readonly isSolved: boolean;
  /** The answer can no longer change, because it is solved or was handed in at the due date. */
  readonly isLocked: boolean;
}

/** The part of a standing that only a problem set has. */
export interface ProblemSetStanding {
  /** The student's own due date. Late answers are accepted until the standing's `closesAt`. */
  readonly dueAt: number;
  readonly isLate: boolean;
  /** Percent of an answer's points that each day late costs. */
  readonly latePenalty: number;
  /** The class's time zone. */
  readonly timeZone: string;
  /** For each question. All but the last can be checked, and the last is the answer that stays saved. */
  readonly tries: number;
  readonly hasSeenSolutions: boolean;
  /** By task id. A question without an entry has no check, and is not locked. */
  readonly questions: Readonly<Record<string, QuestionTries>>;
}

/** A student's status in an exam. It says nothing about the tasks' content. */
export interface ExamStanding {
  readonly now: number;
  readonly title: string;
  readonly phase: SittingPhase;
  /** The id of the sitting, once it has started. A make-up sitting has another id. */
  readonly sittingId?: string | undefined;
  /** `trial` is the sitting of an instructor or assistant, which earns no score. */
  readonly kind: "regular" | "make-up" | "trial";
  readonly opensAt: number;
  /** No sitting runs beyond this time. It includes the student's extra time. */
  readonly closesAt: number;
  /** The length of a sitting, with the student's extra time. */
  readonly minutes: number;
  /** Whether the clock starts when the student does. Otherwise it starts at `opensAt`. */
  readonly hasOwnClock: boolean;
  readonly needsRoomCode: boolean;
  /** The end of the student's time, once they have started. Handing in moves it forward. */
  readonly endsAt?: number | undefined;
  readonly isHandedIn: boolean;
  readonly taskCount: number;
  readonly hasMissions: boolean;
  readonly points: number;
  /** The ids of the options that the student has chosen, by task id. */
  readonly answers: Readonly<Record<string, string>>;
  /** Whether the student may fetch their {@link ExamResults}. */
  readonly hasReview: boolean;
  /** A practice exam has none. */
  readonly reviewPolicy?: SolutionPolicy;
  readonly problemSet?: ProblemSetStanding | undefined;
  /**
   * Set in the regular sitting of a single mission. Earlier releases played it on the mission's own
   * page, so the browser keeps its unsent attempts and source edits under that page's name.
   */
  readonly singleMission?: { readonly taskId: string; readonly owner: string } | undefined;
}

export type PaperTask = {
  readonly id: string;
  /** Counts from 1. It stays the same when an earlier task is dropped. */
  readonly number: number;
  readonly points: number;
} & (
  | {
      readonly kind: "mission";
      /**
       * Its title is "Task 2", and its summary, lesson and module are empty. Only an exam of a single
       * mission keeps them.
       */
      readonly mission: Mission;
    }
  | { readonly kind: "question"; readonly question: Question }
);

/** A student's own tasks. They get them when they start. */
export interface ExamPaper {
  readonly standing: ExamStanding;
  readonly tasks: readonly PaperTask[];
}

export interface SavedAnswer {
  readonly taskId: string;
  /** The options from `joinOptions`, or a number as it was typed. An empty string takes back either. */
  readonly option: string;
  /** The time of the student's choice. The server keeps a task's latest choice. */
  readonly answeredAt: number;
}

/** An answer of a problem set that the student wants marked now. It uses up a try. */
export type AnswerToCheck = Pick<SavedAnswer, "taskId" | "option">;

/**
 * - `unanswered`: the student did nothing in this task
 * - `open`: the student is still working on it
 * - `verifying`: the server has yet to replay it
 * - `unverified`: the replay failed through the site's fault, or the stored question is damaged
 * - `offline`: work that would raise the score arrived after the student's time
 */
export type TaskState = "unanswered" | "open" | "verifying" | "unverified" | "offline" | "graded";

/** One student's result in one task. */
export interface TaskResult {
  readonly taskId: string;
  readonly kind: TaskKind;
  readonly points: number;
  /** A dropped task is in neither the score nor the maximum. */
  readonly isDropped: boolean;
  /** The id of the mission or generator that was drawn. */
  readonly source: string;
  readonly state: TaskState;
  /** The share of the points that the work earns, from 0 to 1. */
  readonly share: number;
  /** The share if the work that arrived late were accepted. */
  readonly shareWithLateWork: number;
  /** The attempt at a mission that is most worth watching. Its page is `/classes/<class>/attempts/<runId>`. */
  readonly runId?: string | undefined;
  /** The parts of the share of a mission. */
  readonly missionScore?: MissionScore | undefined;
  /** The option that counts. */
  readonly answer?: string | undefined;
  /** An option that arrived after the student's time, and does not count yet. */
  readonly lateAnswer?: string | undefined;
  /** An instructor has set the task's score, so `share` does not come from the work. */
  readonly isSet?: boolean | undefined;
  readonly correction?: Correction | undefined;
  /** Set for an answered question of a problem set. */
  readonly tries?:
    | {
        readonly used: number;
        /** When the answer that counts was given. */
        readonly at: number;
        /** The result of checking the saved answer, if the student has done that. */
        readonly verdict: "right" | "wrong" | undefined;
        /** The answer is a text without a clear value, so the question is still open. */
        readonly isUnreadable: boolean;
        /** The percentage that a right answer has lost for being late. */
        readonly penalty: number;
      }
    | undefined;
}

export type TaskWithSolution = TaskResult &
  (
    | {
        readonly kind: "mission";
        readonly title: Text;
        readonly seed: number;
        /** The ids of the true causes, and the labels of all that the student could choose from. */
        readonly causes?: readonly string[] | undefined;
        readonly possibleCauses?: readonly PossibleCause[] | undefined;
      }
    | {
        readonly kind: "question";
        readonly question: Question;
        readonly solution: Solution;
        /** Everybody got full credit, and nobody has confirmed or corrected the key, so it may be wrong. */
        readonly isKeyInDoubt?: boolean | undefined;
      }
  );

/** A sitting's tasks with their solutions. A student gets it when the {@link SolutionPolicy} allows. */
export interface ExamResults {
  /** The sum over the tasks, without an instructor's override. */
  readonly score: number;
  readonly maximum: number;
  readonly tasks: readonly TaskWithSolution[];
}
