/** A plain account of one student's work in one lab. The walk compares every reader with it. */
import { wholeLab } from "@/lib/contract/evidence";

export interface ModelAssignment {
  readonly id: string;
  readonly stages: readonly string[];
  readonly hasPartialCredit: boolean;
  readonly due: string;
  /** Its date has passed, and late work earns nothing. */
  readonly isClosed: boolean;
}

/** A version of the student's code. Equal values stand for the same code. */
export interface Code {
  /** The stages whose visible tests it passes. Without any, it is the starter. */
  readonly passing: readonly string[];
  /** The stage whose hidden test it fails. */
  readonly hiddenFailure?: string | undefined;
}

export const textOf = (code: Code): string =>
  code.passing.length > 0 ? `run("${code.passing.join()}", "${code.hiddenFailure}");` : "// todo";

export class Model {
  readonly inBrowser = new Set<string>();
  /** The stages that each graded submission has passed, oldest first. */
  readonly grades: (readonly string[])[] = [];
  /** They are sorted by due date. */
  readonly assignments: ModelAssignment[] = [];
  draft: Code = { passing: [] };
  readonly submitted = new Set<string>();
  /** Each browser's last run, with the stages that had passed anywhere after it. */
  lastRuns: ({ readonly code: Code; readonly done: readonly string[] } | undefined)[] = [];
  hasLabPass = false;
  hasVerifiedLab = false;

  readonly isVerified = (stage: string): boolean => this.grades.flat().includes(stage);
  readonly isDone = (stage: string): boolean => this.inBrowser.has(stage) || this.isVerified(stage);

  assign(assignment: ModelAssignment): void {
    this.assignments.push(assignment);
    this.assignments.sort((a, b) => a.due.localeCompare(b.due));
  }

  /** The index of the first grade that completes the assignment, or -1. */
  findCompletion({ stages }: ModelAssignment): number {
    // A pass of the whole lab also counts for a stage that was added later.
    return this.grades.findIndex(
      (passed) => passed.includes(wholeLab) || stages.every((id) => passed.includes(id)),
    );
  }

  listUnsettled(): ModelAssignment[] {
    return this.assignments.filter((each) => this.findCompletion(each) < 0);
  }

  /** The share of its points that the assignment has earned. */
  computeShare(assignment: ModelAssignment): number {
    const { stages, hasPartialCredit } = assignment;
    if (assignment.isClosed) return 0;
    if (this.findCompletion(assignment) >= 0) return 1;
    return hasPartialCredit ? stages.filter(this.isVerified).length / stages.length : 0;
  }

  listDue(): ModelAssignment[] {
    return this.assignments.filter((each) => !each.isClosed && this.computeShare(each) < 1);
  }

  /** The stages that pass with unsubmitted code, as far as this browser can know. */
  listUnsubmitted(browser: number, stages: readonly string[]): readonly string[] {
    const done = stages.filter(this.isDone);
    const run = this.lastRuns[browser];
    const tested = run && done.length === run.done.length ? run.code : undefined;
    const isSent = [this.draft, tested ?? this.draft].some((code) =>
      this.submitted.has(textOf(code)),
    );
    if (isSent || this.draft.passing.length === 0) return [];
    return tested ? done.filter((id) => tested.passing.includes(id)) : done;
  }
}
