import type { BorrowedFiles } from "./borrowed-files";
import type { StageReference } from "./split-stages";
import { toText, type Text, type Written, type WrittenText } from "./text";

/** No lab can have these ids. The cluster's page is /labs/cluster. */
export const reservedLabIds: readonly string[] = ["cluster"];

/** A file the student sees. */
export interface LabFile {
  /** The file's name, such as `queue.ts`. The editor's tabs follow the order of the files. */
  readonly path: string;
  /** Marks a given file. The student cannot change it. */
  readonly readonly?: boolean;
  /** For a file that the student writes: the id of the stage in which it is first needed. */
  readonly stage?: string;
  /** For a file that later stages extend: the id of the stage that completes it. */
  readonly lastStage?: string;
  /**
   * For a given file: the folder below `labs/` that holds it, such as `informer/solution`. The
   * default is the lab's own `starter/`.
   */
  readonly from?: string;
  /** Other specifiers that import this file. The build takes them from a Vitest lab's tsconfig.json. */
  readonly aliases?: readonly string[];
}

/** The path of a file's starter text, relative to the lab's folder. */
export function starterPath(file: LabFile): string {
  return `${file.from === undefined ? "starter" : `../${file.from}`}/${file.path}`;
}

/** The stage after which the student has something complete, well before the lab's end. */
export interface Milestone {
  /** The id of the milestone's last stage. */
  readonly stage: string;
  /** A short name for the result that the student has at this point. */
  readonly title: Text;
  /** Shown at the milestone. Say what works now, and what the remaining stages add. */
  readonly built: Text;
}

/** The lab's first stage as the first screen of its lesson: a small editor, the stage's tests and a figure. */
export interface Opening {
  /** The figure beside the editor: its name in labs/views.ts, its caption and its text alternative. */
  readonly figure: { readonly name: string; readonly caption: Text; readonly text: Text };
  /** What to do next. The reader sees the first step whose test does not pass yet. Backticks mark code. */
  readonly steps: readonly { readonly test: string; readonly task: Text; readonly hint: Text }[];
  /** Replaces the task when the stage is finished. */
  readonly done: Text;
}

/** Invites a student to remove a safeguard from their own passing code, and to predict the result. */
export interface Experiment {
  /** The id of the stage in which they wrote the safeguard. */
  readonly stage: string;
  /** The safeguard to remove, in words that fit any design. Backticks mark code, in all of these texts. */
  readonly change: Text;
  readonly question: Text;
  readonly options: readonly Text[];
  /** The index of the right option. */
  readonly answer: number;
  /** Why it happens. It is shown only after one of `tests` has failed. */
  readonly explanation: Text;
  /** The ids of the visible tests that show it. The first one that fails is opened. */
  readonly tests: readonly string[];
}

/** What labs/<lab>/lab.ts says of a lab. The folder's name is its id and never changes. */
export interface LabDefinition {
  /** The name of the lab's folder. Saved progress and links depend on it, so it never changes. */
  readonly id: string;
  /** What the student does, in a few words. */
  readonly title: Text;
  /** What the student builds and why, in a sentence or two. Shown in lists of labs. */
  readonly summary: Text;
  /** Shown after a pass. Say what the student has built and where real systems use it. */
  readonly built?: Text;
  /**
   * The estimated minutes of each stage, by the id of its group in `tests.ts`. In a built-in lab,
   * `npm run generate -- <lab>` computes them from the stage's lines, reading and thought.
   */
  readonly stages: Readonly<Record<string, number>>;
  /**
   * For each stage that was split from a later one: that stage's id. In stored passes, assignments
   * and tracks, the later stage includes those that were split from it.
   */
  readonly splitFrom?: Readonly<Record<string, string>>;
  /**
   * The ids of the stages in their order before the split. Opened hints, and texts that a course
   * replaced then, refer to stages by those numbers.
   */
  readonly formerOrder?: readonly string[];
  /** The stages of each section of hints before the split, if some stages shared a section. */
  readonly formerHints?: readonly (readonly string[])[];
  /**
   * The ids of the stages whose code the starter now gives. They keep their numbers and their
   * tests, which pass once the student's own stages work.
   */
  readonly givenStages?: readonly string[];
  /**
   * An early stopping point with a complete result. Pages show its minutes and progress separately.
   */
  readonly milestone?: Milestone;
  /** Shows the first stage at the top of the lesson, with an editor for the lab's first file. */
  readonly opening?: Opening;
  /** It is offered after the milestone, or else after the whole lab. */
  readonly experiment?: Experiment;
  /** What a pass is worth. No page shows it. */
  readonly points: number;
  /** The files that the student sees, both editable and read-only. */
  readonly files: readonly LabFile[];
  /**
   * For a file, the ids of the later stages that pass without its code. A stage needs every other
   * earlier file. In a built-in lab, `npm run generate -- <lab>` measures it.
   */
  readonly notNeededBy?: Readonly<Record<string, readonly string[]>>;
  /**
   * Ids of earlier labs whose reference solutions this lab's given files and visible tests may use.
   */
  readonly buildsOn: readonly string[];
  /**
   * The files and folders that students may read although hidden tests import them, such as
   * `helpers.ts` or `behaviours/`. Any folder that is named `public` counts too. Keep hidden cases
   * out of them, and out of the files that they import.
   */
  readonly public?: readonly string[];
  /**
   * Lets students run the hidden tests and read their source, to see a case that fails. By default,
   * only a built-in lab allows that.
   */
  readonly opensHiddenTests?: boolean;
  /** Id of the first test that the untouched starter must fail. */
  readonly startsAt: string;
  /**
   * The fuel (counted work) that the reference solution uses on the server. A student's code may
   * use ten times as much. `npm run generate -- <lab>` writes it. Without it, every build spends a
   * few seconds measuring it.
   */
  readonly referenceFuel?: number;
  /**
   * `memoryMb` limits the student's memory, and is 64 by default. `fuel` is a minimum for the fuel
   * limit, so that solutions keep passing when the tests become cheaper.
   */
  readonly limits?: { readonly memoryMb?: number; readonly fuel?: number };
}

/** The optional lab.ts of a lab with Vitest files. The folder provides whatever it leaves out. */
export interface LabSettings extends Partial<Written<LabDefinition>> {
  /** The names of the stages, by their ids. */
  readonly stageTitles?: Readonly<Record<string, WrittenText>>;
  /** A fixed id or another title, by the test's full title, as in "Queue > starts empty". */
  readonly tests?: Readonly<Record<string, { readonly id?: string; readonly title?: WrittenText }>>;
}

export function defineLab(definition: Written<LabDefinition>): LabDefinition {
  const { title, summary, built, milestone, opening, experiment, ...rest } = definition;
  return {
    ...rest,
    title: toText(title),
    summary: toText(summary),
    ...(built && { built: toText(built) }),
    ...(milestone && {
      milestone: { ...milestone, title: toText(milestone.title), built: toText(milestone.built) },
    }),
    ...(opening && { opening: toOpening(opening) }),
    ...(experiment && { experiment: toExperiment(experiment) }),
  };
}

function toExperiment({
  change,
  question,
  options,
  explanation,
  ...rest
}: Written<Experiment>): Experiment {
  return {
    ...rest,
    change: toText(change),
    question: toText(question),
    options: options.map(toText),
    explanation: toText(explanation),
  };
}

function toOpening({ figure, steps, done }: Written<Opening>): Opening {
  return {
    figure: { ...figure, caption: toText(figure.caption), text: toText(figure.text) },
    steps: steps.map(({ test, task, hint }) => ({ test, task: toText(task), hint: toText(hint) })),
    done: toText(done),
  };
}

export interface TestTitle {
  readonly id: string;
  readonly group: string;
  /** A hidden test's title is general: it names the behaviour, nothing that the test computes. */
  readonly title: Text;
  readonly hidden: boolean;
}

/**
 * The file beside a Vitest lab's manifest that has the real titles of its hidden tests, by id. They
 * may hold the tests' values, so only staff see them.
 */
export const hiddenTitlesFile = "hidden-titles.json";

/** The message of an exception in a lab's files, with `$1`, `$2`, … where values go. */
export interface LabMessage extends Text {
  /** Its English is shown in Chinese pages too: it is upstream's wording, or a test compares it. */
  readonly keep?: true;
}

/** A lab's preview.ts, which runs the student's code with references for the stages to come. */
export interface LabPreview {
  /** Digest of the preview's bundle and of the references. */
  readonly version: string;
  readonly title: Text;
  /** Its scenarios. */
  readonly scenes: readonly TestTitle[];
}

/** A built lab (build/labs/<id>/manifest.json). It has all the data that graders and pages need. */
export interface LabManifest extends LabDefinition {
  /** Digest of harness, kernel, tests and compiler: the version a grade is valid for. */
  readonly version: string;
  /** The estimated minutes of all stages together. */
  readonly minutes: number;
  /** The stages, in their order. */
  readonly groups: readonly (StageReference & {
    readonly title: Text;
    /** Set for the lab's `givenStages`. */
    readonly isGiven?: boolean | undefined;
  })[];
  readonly tests: readonly TestTitle[];
  /**
   * Whether students may run the hidden tests. Those of a built-in lab, and those that contain the
   * reference solution, are open whenever that solution is. Absent if there are none.
   */
  readonly hiddenTests?: "open" | "with-solution" | "closed";
  /** An optional last stage that gives a score. Its id also names its only test. */
  readonly openProblem?: { readonly id: string; readonly title: Text } | undefined;
  readonly starter: Readonly<Record<string, string>>;
  /**
   * The starter with comments in another language, line for line. Of given files it is only shown: drafts and submissions hold what is the same for
   * everybody.
   */
  readonly translated: { readonly zh: Readonly<Record<string, string>> };
  readonly borrowed?: BorrowedFiles | undefined;
  readonly messages?: readonly LabMessage[];
  /** The values that the lab's `@reconcile/api` has: all there are, or none if neither its files nor its tests use any. A Vitest lab also lists its modules of Node, such as `node:assert`. */
  readonly api: readonly string[];
  /** Set if student code has the usual timers, the current time and `Math.random`. */
  readonly hasTimers?: true;
  readonly preview?: LabPreview;
  /**
   * The fuel that the reference solution uses on the server, and the limit that follows from it.
   */
  readonly fuel: { readonly reference: number; readonly limit: number };
  /** File names beside the manifest. `visible` may be sent to a browser, `full` (with hidden tests) and `solution` may not. */
  readonly bundles: { readonly visible: string; readonly full: string };
}
