/**
 * The one rule for "Complete, but not submitted". It compares fingerprints of code, so a lab's page
 * and the pages that lack its files get the same answer.
 */
import type { SourceFiles } from "./report";
import { listVisiblyPassedStages } from "./report-stages";
import type { FinishedRun } from "./work";

export interface DraftCode {
  readonly fingerprint: string;
  /** The ids of the stages for which it certainly has none of the student's code. */
  readonly unwritten: readonly string[];
}

/** The code of one lab that the student's account has. */
export interface AccountCode {
  readonly draft?: DraftCode | undefined;
  /**
   * The fingerprints of the submissions to the lab's current version, except those that the site has
   * failed to grade. Code that earlier tests have rejected may earn points if it is submitted again.
   */
  readonly submitted: readonly string[];
}

/** A lab's last run in this browser. */
export interface TestedCode {
  readonly fingerprint: string;
  /** The ids of the stages whose visible tests it passed. */
  readonly passing: readonly string[];
  /** The ids of the stages that had passed before it. */
  readonly before: readonly string[];
}

export function describeRun(
  { files, report, before }: FinishedRun,
  fingerprintOf: (files: SourceFiles) => string,
): TestedCode {
  return { fingerprint: fingerprintOf(files), passing: listVisiblyPassedStages(report), before };
}

export interface CodeFacts extends AccountCode {
  /** The ids of the stages that have ever passed, anywhere. */
  readonly done: readonly string[];
  readonly lastRun?: TestedCode | undefined;
  /** The code in the editor, on a page that has one. */
  readonly edited?: DraftCode | undefined;
}

/** The ids of the stages that pass with code which the student has not submitted. */
export function listUnsubmittedStages(facts: CodeFacts): readonly string[] {
  const { done, lastRun, submitted, draft, edited = draft } = facts;
  // If a stage has passed elsewhere since this browser's run, the account's draft is the newer code.
  const seen = lastRun ? [...lastRun.before, ...lastRun.passing] : [];
  const run = done.every((id) => seen.includes(id)) ? lastRun : undefined;
  const tested = (run ?? draft)?.fingerprint;

  // A guest's draft may not have reached the account yet. Unknown code may be any submitted one.
  const isTestedSent = tested === undefined ? submitted.length > 0 : submitted.includes(tested);
  if (isTestedSent || (edited && submitted.includes(edited.fingerprint))) return [];

  const passing = run?.passing ?? done;
  // A student may solve a stage without the functions that the starter suggests.
  if (run && run.fingerprint === edited?.fingerprint) return passing;
  return passing.filter((id) => !edited?.unwritten.includes(id));
}
