import type { ReactNode } from "react";
import type { LabHelp } from "@/lib/contract/class-help";
import type { DebuggingServices, RunOptions, TestTools } from "@/lib/contract/debugging";
import type { Goal } from "@/lib/contract/goal";
import type {
  LabFile,
  LabManifest,
  LabMessage,
  LabPreview,
  Milestone,
  TestTitle,
} from "@/lib/contract/lab";
import type { DemonstrationOffer } from "@/lib/contract/partial-solution";
import type { CompilerFindings, Report, SourceFiles, TestReport } from "@/lib/contract/report";
import type { LabSolutions } from "@/lib/contract/solutions";
import type { Text } from "@/lib/contract/text";
import type { AccountCode } from "@/lib/contract/unsubmitted";
import type { Drafts, Runs, Submission, Submissions } from "@/lib/contract/work";
import type { WorkItems } from "@/lib/contract/work-items";
import type { Status } from "@/lib/ui/primitives/status-mark";
import type { LoadLens } from "@/lib/ui/trace-viewer/run-picture";

/** What the workspace has to know of a lab; a part of the manifest that may be sent to a browser. */
export interface WorkspaceLab {
  readonly id: string;
  readonly version: string;
  readonly title: Text;
  /** Describes what the student has built. It is shown after a pass. */
  readonly built?: Text | undefined;
  readonly minutes: number;
  /** Minutes of each stage, by its group's id. */
  readonly stages: Readonly<Record<string, number>>;
  readonly milestone?: Milestone | undefined;
  readonly experiment?: LabManifest["experiment"];
  readonly points: number;
  readonly files: readonly Omit<LabFile, "from">[];
  readonly starter: SourceFiles;
  /** What to show of given files, where it differs from the starter: comments in the reader's language, and a borrowed file's declarations. */
  readonly given?: SourceFiles | undefined;
  /** Fingerprints of the editable starter files, in every language and release. */
  readonly starterHashes?: readonly string[] | undefined;
  /** The same for today's starter only. */
  readonly currentHashes?: readonly string[] | undefined;
  /** Translations of the errors that its files throw, for a page that is not in English. */
  readonly messages?: readonly LabMessage[] | undefined;
  /** What a run may cost on the server. */
  readonly fuel: { readonly limit: number };
  /** The values that its code can import from `@reconcile/api`. */
  readonly api: readonly string[];
  readonly groups: LabManifest["groups"];
  readonly formerHints?: LabManifest["formerHints"];
  readonly tests: readonly TestTitle[];
  readonly openProblem?: LabManifest["openProblem"];
  readonly preview?: LabPreview | undefined;
  /** The page of the lab's exercise "Break it", which is offered after a pass. */
  readonly breakItHref?: string | undefined;
  /** Set if this is such an exercise. It has no solution to show, and `built` is the bug's debrief. */
  readonly isBreakIt?: true;
  /** The ids of the stages of the student's goals, in the order of the work. By default, all stages. */
  readonly askedStages?: readonly string[] | undefined;
  /** The ids of the stages whose pass no longer counts in the student's class, after a re-grade. */
  readonly lostStages?: readonly string[] | undefined;
}

/** A lab as a step of the reader's track. */
export interface LabOnTrack {
  /** The step's number, from 1. */
  readonly number: number;
  readonly isDone: boolean;
}

/** Runs the visible tests here, in the browser. The page never learns what is behind it. */
export interface Runner {
  /** Gets ready to run, so that the first run is as quick as the later ones. */
  warm(): void;
  /** Compiles the files without running them. The result is undefined if the compiler failed. It never rejects. */
  check(files: SourceFiles): Promise<CompilerFindings | undefined>;
  /** Never rejects: an abort gives a report whose stop has the code "cancelled", our own fault one with "infrastructure". */
  run(files: SourceFiles, options: RunOptions & { signal: AbortSignal }): Promise<Report>;
}

export interface SubmissionWithFiles {
  readonly files: SourceFiles;
  readonly submission: Submission;
}

export interface WorkspaceSubmissions extends Submissions {
  /** The newest submission and the latest verdict, newest first. Undefined if they cannot be loaded. */
  latest(): Promise<readonly SubmissionWithFiles[] | undefined>;
}

/** The reference, which is not in the page: it comes from the server when it is asked for. */
export interface Solutions {
  /** Asks whether they would be refused, which is no view of them. Undefined as for `fetch`. */
  check(): Promise<{ readonly isWhole?: boolean } | Refusal | undefined>;
  /** Undefined if the server could not be reached. */
  fetch(): Promise<LabSolutions | Refusal | undefined>;
}

/** A lab's hidden tests, for a viewer who may run them. */
export interface HiddenTests {
  /** Asks whether they would be refused. Undefined if the server could not be reached. */
  check(): Promise<object | Refusal | undefined>;
  readonly tools: TestTools;
}

/** Says why something is withheld, and what will open it. */
export interface Refusal {
  readonly refusal: string;
}

/** What the editor has to know to check types as the graders do. */
export interface EditorSetup {
  /** The URL of the folder with the editor's files. */
  readonly folder: string;
  /** The URL of the TypeScript library, which the sandbox uses too. */
  readonly typescript: string;
  /** TypeScript options in the API's form. */
  readonly compilerOptions: Readonly<
    Record<string, string | number | boolean | string[] | Record<string, string[]>>
  >;
  /** Addresses of declarations on this server by file name, such as `reconcile-api.d.ts`. */
  readonly libraries: Readonly<Record<string, string>>;
  /** Whether the lab has the usual timers. */
  readonly hasTimers?: boolean;
  /** The page of the TypeScript primer, if the course has that lesson. */
  readonly primer?: string | undefined;
}

/** Until the request is `answered`, the lab may or may not be assigned. A failed one is repeated. */
export type AssignmentsRequest = "waiting" | "failed" | "answered";

/** A student's assignments for this lab, in the reader's language. */
export interface LabAssignments {
  readonly label: string;
  /** Names the assignments after the first. */
  readonly more: string;
  /** Single stages earn points, so it is worth submitting part of the lab. */
  readonly countsStages: boolean;
  readonly goals: readonly Goal[];
  /** Absent if the course no longer has the lab. */
  readonly code?: AccountCode | undefined;
  /** The id of a submission whose grade the scores are known to include. */
  readonly afterGrade?: string | undefined;
  readonly help?: LabHelp | undefined;
  readonly items: readonly {
    readonly id: string;
    readonly className: string;
    readonly href: string;
    readonly mark: Status;
    readonly status: string;
    readonly facts: string;
    readonly reminder?: string | undefined;
  }[];
}

/** The parts that connect the workspace with the people of a class. They may use its context. */
export interface WorkspaceHelp {
  /** A further tab beside the instructions. */
  readonly tab?: { readonly label: ReactNode; readonly panel: ReactNode } | undefined;
  /** Shown below the header. */
  readonly banner?: ReactNode;
  readonly aboveTask?: ReactNode;
  /** Shown at the top of a failure. */
  readonly renderNotes: (result: TestReport) => ReactNode;
  /** Shown among a failure's buttons. */
  readonly renderTool: (result: TestReport) => ReactNode;
}

/** The workspace has a copy of somebody else's code, which is neither saved nor submitted. */
export interface CodeCopy {
  /** The id of the test to run at once. By default, all visible tests run. */
  readonly test?: string | undefined;
  readonly seed: number;
}

/** The role of the lab's code, or of its idea, in the cluster. */
export interface InCluster {
  readonly runsOwnCode: boolean;
  /** In the reader's language. Backticks mark code. */
  readonly role: string;
  /** The cluster's page, which then shows the part at work. */
  readonly href: string;
  /** The files that have a demonstration, in the order of their stages. */
  readonly shownFiles: readonly string[];
  /** The URL of the cluster's assets. */
  readonly assets: string;
}

export interface Viewer {
  readonly signedIn: boolean;
  readonly signUpHref: string;
  readonly signInHref: string;
}

/** The workspace's access to the outside: running, storing and submitting code. */
export interface WorkspaceServices {
  /** Loads the lab's lens, if it has one. A lens interprets its traces for the trace viewer. */
  readonly loadLens?: LoadLens;
  readonly runner: Runner;
  readonly debugging: DebuggingServices;
  readonly drafts: Drafts;
  readonly items: WorkItems;
  readonly runs: Runs;
  readonly submissions: WorkspaceSubmissions;
  readonly solutions: Solutions;
  /** Absent if the lab has none. */
  readonly hiddenTests?: HiddenTests;
  /** Loads each stage's task as Markdown, by the stage's id. */
  readonly loadTasks?: () => Promise<Readonly<Record<string, string>>>;
  /** Loads the texts of the borrowed files that the reader may see. Absent if the lab has none. */
  readonly loadBorrowed?: () => Promise<SourceFiles>;
  /**
   * Hands the finished files of a run to the cluster, if they pass the lab's tests together with the reference. Absent if the lab is
   * no part of the cluster. Rejects if the site has failed.
   * @param done the ids of the stages that pass in that run
   * @param left the ids of the others, in the order in which the student is led through them
   */
  readonly findOffer?: (
    files: SourceFiles,
    done: readonly string[],
    left: readonly string[],
  ) => Promise<DemonstrationOffer | undefined>;
}
