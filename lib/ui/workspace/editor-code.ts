/** Gives the rule for "Complete, but not submitted" what the workspace knows of the student's code. */
import type { SourceFiles } from "@/lib/contract/report";
import { describeCode, type StagedLab } from "@/lib/contract/stage-code";
import {
  type AccountCode,
  describeRun,
  type DraftCode,
  listUnsubmittedStages,
} from "@/lib/contract/unsubmitted";
import type { FinishedRun } from "@/lib/contract/work";

interface EditorFacts {
  /** The account's code when the page last asked. */
  readonly account: AccountCode;
  /** The submissions that the page knows, including those that it has sent since. */
  readonly sent: readonly SourceFiles[];
  readonly done: readonly string[];
  readonly last: FinishedRun | undefined;
  readonly files: SourceFiles;
}

/** React reads a snapshot several times in each render. */
const descriptions = new WeakMap<SourceFiles, DraftCode>();

export function listUnsubmittedInEditor(
  lab: StagedLab,
  { account, sent, done, last, files }: EditorFacts,
): readonly string[] {
  function describe(text: SourceFiles): DraftCode {
    const description = descriptions.get(text) ?? describeCode(lab, text);
    descriptions.set(text, description);
    return description;
  }
  const fingerprintOf = (text: SourceFiles): string => describe(text).fingerprint;

  return listUnsubmittedStages({
    done,
    draft: account.draft,
    submitted: [...account.submitted, ...sent.map(fingerprintOf)],
    lastRun: last && describeRun(last, fingerprintOf),
    edited: describe(files),
  });
}
