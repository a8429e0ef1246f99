import type { Text } from "./text";

/** A file the student sees. */
export interface LabFile {
  /** Its name, such as `queue.ts`. The order of the files is that of the tabs. */
  readonly path: string;
  /** Given: it stays as it is, whatever a student sends. */
  readonly readonly?: boolean;
  /** Of a file that is written: the stage with which the student opens it, by its group's id. */
  readonly stage?: string;
  /**
   * Of a given file, where its text is: a folder below labs/, such as "informer/solution" when the lab builds on what another one asks
   * for. Absent, and for all other files: the lab's own starter/.
   */
  readonly from?: string;
}

/** Where the text that a student starts with stands, relative to the lab's folder. */
export function starterPath(file: LabFile): string {
  return `${file.from === undefined ? "starter" : `../${file.from}`}/${file.path}`;
}

/** The stage after which the student has something complete, well before the lab's end. */
export interface Milestone {
  /** The last stage that belongs to it, by its group's id. */
  readonly stage: string;
  /** What the student has then, in a few words. */
  readonly title: Text;
  /** Shown when it is reached: what works now, and what the other stages add. */
  readonly built: Text;
}

/** The lab's first stage as the first screen of its lesson: a small editor, the stage's tests and a figure. */
export interface Opening {
  /** The figure beside the editor: its name in labs/views.ts, its caption and its text alternative. */
  readonly figure: { readonly name: string; readonly caption: Text; readonly text: Text };
  /** What to do next. The reader sees the first step whose test does not pass yet. Backticks mark code. */
  readonly steps: readonly { readonly test: string; readonly task: Text; readonly hint: Text }[];
  /** Takes the place of the task when the stage is done. */
  readonly done: Text;
}

/** What labs/<lab>/lab.ts says of a lab. The folder's name is its id and never changes. */
export interface LabDefinition {
  /** The name of the lab's folder. Never changes: progress and links hang on it. */
  readonly id: string;
  /** What the student does, in a few words. */
  readonly title: Text;
  /** What is built, and what it is good for: a sentence or two, for lists of labs. */
  readonly summary: Text;
  /** Shown after a pass: what the student has now, and where it is at work in the world. A sentence or two. */
  readonly built?: Text;
  /**
   * Honest minutes of each stage, by the id of its group in tests.ts: what a good engineer needs who has read the lesson. At most 25; a stage that
   * takes longer is two.
   */
  readonly stages: Readonly<Record<string, number>>;
  /** An early, complete success. Pages give its minutes apart from the rest, and results count towards it first. */
  readonly milestone?: Milestone;
  /** Puts the first stage, with the first file, at the top of the lab's lesson. */
  readonly opening?: Opening;
  /** What a pass is worth. No page shows it. */
  readonly points: number;
  /** The files that the student sees, written or given. */
  readonly files: readonly LabFile[];
  /** Ids of labs before it in the course whose references its student may read: its given files and its visible tests may hold them. */
  readonly buildsOn: readonly string[];
  /** Id of the first test that the untouched starter must fail. */
  readonly startsAt: string;
  /**
   * What the reference costs on the server, in fuel; a student's code may take ten times as much. `npm run generate -- <lab>` writes it. Left out, each
   * build measures it, which takes some seconds.
   */
  readonly referenceFuel?: number;
  /** `memoryMb`: what the student's code may take, 64 unless given. `fuel`: the least that it may take, so that solutions keep passing when the tests get cheaper. `wallMs` has no effect: no clock decides a verdict. */
  readonly limits?: {
    readonly memoryMb?: number;
    readonly fuel?: number;
    readonly wallMs?: number;
  };
}

export function defineLab(definition: LabDefinition): LabDefinition {
  return definition;
}

export interface TestTitle {
  readonly id: string;
  readonly group: string;
  /** A hidden test's title is general: it names the behaviour, nothing that the test computes. */
  readonly title: Text;
  readonly hidden: boolean;
}

/** What a lab's files throw, with `$1`, `$2`, … where values go. */
export interface LabMessage extends Text {
  /** Its English is shown in Chinese pages too: it is upstream's wording, or a test compares it. */
  readonly keep?: true;
}

/** What the build writes of a lab (build/labs/<id>/manifest.json): all that graders and pages need, as data. */
export interface LabManifest extends LabDefinition {
  /** Digest of harness, kernel, tests and compiler: the version a grade is valid for. */
  readonly version: string;
  /** Of all stages together. */
  readonly minutes: number;
  /** The stages, in their order. */
  readonly groups: readonly { readonly id: string; readonly title: Text }[];
  readonly tests: readonly TestTitle[];
  readonly starter: Readonly<Record<string, string>>;
  /**
   * The starter with comments in another language, line for line. Of given files it is only shown: drafts and submissions hold what is the same for
   * everybody.
   */
  readonly translated: { readonly zh: Readonly<Record<string, string>> };
  readonly messages?: readonly LabMessage[];
  /** The values that the lab's `@reconcile/api` has: all there are, or none if neither its files nor its tests use any. */
  readonly api: readonly string[];
  /** Only for a mission of the capstone: the labs whose files may be sent, as `<lab>/<file>`. */
  readonly parts?: Readonly<Record<string, Pick<LabManifest, "files" | "starter" | "api">>>;
  /** What the reference costs in the server's engine, in polls, and the limit made of it. */
  readonly fuel: { readonly reference: number; readonly limit: number };
  /** File names beside the manifest. `visible` may be sent to a browser, `full` (with hidden tests) and `solution` may not. */
  readonly bundles: { readonly visible: string; readonly full: string };
}
