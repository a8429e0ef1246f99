/** The exercise "Break it": the student writes a test that exposes a bug in a lab's component. */
import { type Evidence, type EvidenceByLab, evidenceOf } from "./evidence";
import type { LabManifest } from "./lab";
import type { SourceFiles } from "./report";
import { findPass } from "./stage-status";
import type { Text } from "./text";

/** The only file that the student writes. */
export const testFile = "test.ts";
/** The given file with the types of the steps that a test can take. */
export const stepsFile = "steps.ts";
/** The exercise's only stage. */
export const breakItStage = "expose";
/** The estimate for finding one bug. */
export const breakItMinutes = 20;

/** The files that the build writes beside a lab's manifest. Both contain the reference solution. */
export const breakItFiles = { manifest: "break-it.json", bundle: "break-it.js" } as const;

export interface Bug {
  /** It identifies the bug without describing it, and never changes. */
  readonly number: number;
  /** The full text of the files that differ from the reference. */
  readonly files: SourceFiles;
  /** Shown after a pass. Backticks mark code. */
  readonly debrief: Text;
  /** The URL of the issue or fix of a real implementation that had this bug. */
  readonly source?: string;
  /** Set if the lab's experiment changes the same code, which gives the bug away. */
  readonly resemblesExperiment?: true;
  /** The stages that finish the files which a student needs to expose it. */
  readonly neededStages: readonly string[];
}

/** One lab's exercise, as the build writes it. Its `starter` has the component without a bug. */
export interface BreakIt extends Pick<
  LabManifest,
  "version" | "title" | "groups" | "tests" | "files" | "starter" | "translated" | "borrowed" | "api"
> {
  readonly lab: string;
  /** The situation that every test starts in. Backticks mark code, here and in `steps`. */
  readonly setup: Text;
  readonly steps: readonly Text[];
  /** The limit on a test's steps. It keeps a test from passing through every bug on its way to a result. */
  readonly maxSteps: number;
  /** The files that may have the bug. */
  readonly suspectFiles: readonly string[];
  /** For each file of the component, the stages that finish it and the files that it imports. */
  readonly stagesByFile: Readonly<Record<string, readonly string[]>>;
  readonly fuel: number;
  /** In the order of their numbers. Never empty. */
  readonly bugs: readonly Bug[];
}

/**
 * The id under which drafts and submissions are stored.
 * @param bug a bug that was chosen for practice. Without it, the id stands for each user's own bug.
 */
export function breakItId(lab: string, bug?: number): string {
  return `${lab}--break-it${bug === undefined ? "" : `-${bug}`}`;
}

/** The reverse of {@link breakItId}. Undefined for any other id. */
export function parseBreakItId(id: string): { lab: string; bug: number | undefined } | undefined {
  const [, lab, bug] = /^(.+)--break-it(?:-([1-9]\d{0,3}))?$/.exec(id) ?? [];
  return lab === undefined ? undefined : { lab, bug: bug === undefined ? undefined : Number(bug) };
}

/** Whether the student has exposed any of the lab's bugs. */
export function hasExposedBug(lab: string, all: EvidenceByLab): boolean {
  return Object.entries(all).some(
    ([id, evidence]) => parseBreakItId(id)?.lab === lab && findPass(evidence) !== undefined,
  );
}

/** The `stage` of evidence that the site has refused the exercise. No stage has this id. */
const refusal = ":refused";

/** A refusal is stored like a browser's pass, so that it reaches the student's other devices. */
export function createRefusal(): Evidence {
  return { stage: refusal, source: "browser", labVersion: "", result: "passed", at: Date.now() };
}

/** Whether the student has ever come to the exercise on a track, and found it withheld. */
export function wasRefused(lab: string, all: EvidenceByLab): boolean {
  return evidenceOf(all, breakItId(lab)).some(({ stage }) => stage === refusal);
}

/** The exercise's page, without the language. */
export function breakItPath(lab: string, bug?: number): string {
  return `/labs/${lab}/break-it${bug === undefined ? "" : `?bug=${bug}`}`;
}

/** All files that a student with this bug starts with. */
export function starterWith({ starter }: Pick<BreakIt, "starter">, bug: Bug): SourceFiles {
  return { ...starter, ...bug.files };
}

/** The bugs with which a student may start: those that the lab's experiment has not shown, if there are any. */
export function listFirstBugs<Listed extends Pick<Bug, "resemblesExperiment">>(
  bugs: readonly Listed[],
): readonly Listed[] {
  const unseen = bugs.filter(({ resemblesExperiment }) => !resemblesExperiment);
  return unseen.length > 0 ? unseen : bugs;
}

/** Whether this is the id of a bug that was chosen for practice, which counts for no assignment. */
export function isPracticeBug(id: string): boolean {
  return parseBreakItId(id)?.bug !== undefined;
}
